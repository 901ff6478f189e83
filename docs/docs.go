// Package docs carries the documentation of this folder inside the binary, so that a server can show it (internal/gateway/docsite) and hand out
// the models that its pages speak of. README.md is the table of contents: a page that it does not name is not on the site, and a test
// says so.
//
// What the pages of guides, elements, the command line, process tests and monitoring tell readers to do is done by a test, TestDocumentationExamples in test/cli, from the top of a page to its end: in
// an empty folder, with a server and a shell. A block marked sh is run, one marked text right behind it is what that prints, and one
// marked xml is a piece of the page's model. Comments above a block say what else it is, and the site shows the first three:
//
//	<!-- file: main.go -->            a file to save
//	<!-- another terminal -->         runs beside the rest until the page ends
//	<!-- start: {"amount": 5} -->     above a link to a model: the variables of the instance that a click starts
//	<!-- again until: some words -->  a reader repeats it until it prints that, as the other terminal is at work
//	<!-- refused -->                  it fails, and that is the point
//	<!-- not run: the reason -->
//	<!-- needs: java mvn -->          at the top of a page that is skipped without these programs
//
// Of all other pages, which speak of machines and bad days, tests know that the commands, flags and settings are there.
// go test -tags integration ./test/cli -write puts into the pages what their commands print.
package docs

import "embed"

// Files holds the pages, models and pictures by their paths below this folder.
//
//go:embed *.md elements guides pictures
var Files embed.FS
