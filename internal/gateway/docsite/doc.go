// Package docsite serves the documentation of the folder docs as a site below /docs/: pages, the reference of the API, pictures and models, with
// a search.
//
// The pages are Markdown as it lies in the repository, so that they read as well there: links between pages are relative and end in .md, and
// become addresses of the site here. docs/README.md is the table of contents. What the contract of the API says (package api) becomes the
// reference, a page for each kind of thing. A picture whose file ends in .bpmn is the model itself: the site draws it from its diagram.
//
// The pages are read when somebody asks for the first one, and each is put together and compressed when it is asked for first. A server
// that nobody asks pays nothing but the bytes in the binary.
//
// Invariants:
//   - The pages ask no other origin for anything; no script runs and no style counts that does not lie in the folder look (the policy in serve.go).
//   - Every link leads somewhere: a page that is not there fails the making of the site, and so the tests.
//   - Search happens in the browser, over one file that has the text of all pages. The server is asked for nothing else.
//
// What it is not: a place for what belongs to a running cluster. That is the console.
package docsite
