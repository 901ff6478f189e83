// Package docs embeds the documentation, which the server publishes at /docs. README.md is the table of contents and
// must list every page.
//
// test/cli runs the guides, the element pages and some reference pages from top to bottom against a server. An sh
// block is executed, a text block after it is the expected output, and an xml block must occur in the page's model.
// A comment above a block changes how it is treated:
//
//	<!-- file: main.go -->            save the block as a file
//	<!-- another terminal -->         run it in the background until the page ends
//	<!-- start: {"amount": 5} -->     above a model link: the variables for its start button
//	<!-- again until: some words -->  repeat it until it prints these words
//	<!-- refused -->                  expect it to fail
//	<!-- not run: the reason -->      skip it
//	<!-- needs: java mvn -->          at the top of a page: skip the page without these programs
//
// For other pages, tests check only that the commands, flags and settings exist.
// `go test -tags integration ./test/cli -write` updates the expected output.
package docs

import "embed"

// Files holds the pages, models and pictures by relative path.
//
//go:embed *.md elements guides pictures
var Files embed.FS
