// Package docsite serves the docs directory as a website under /docs/, with an API reference and a search.
//
// The pages are the repository's Markdown files; their relative links are rewritten to site URLs. docs/README.md is the
// table of contents. The API reference is generated from the OpenAPI document, one page per tag. Links to BPMN files
// are rendered as diagrams.
//
// The Markdown is parsed on the first request, and each page is rendered and compressed on first use.
//
// Invariants:
//   - Pages load nothing from other origins. All scripts and styles come from the assets directory.
//   - A broken link fails the site build, and therefore the tests.
//   - Search runs in the browser on one index file.
package docsite
