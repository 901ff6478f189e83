// Command assemble puts the prose of the contract into its file:
//
//	go run ./tools/apigen/cmd/assemble -structure api/openapi.json -prose api/prose.json -answers api/answers.json -out api/openapi.json
//
// The structure is the contract's file itself, or, when a new version of the API is taken over, a document of that version.
// What the prose lacks is an error.
package main

import (
	"flag"
	"fmt"
	"os"

	"github.com/tutti-io/tutti/tools/apigen"
)

func main() {
	structure := flag.String("structure", "api/openapi.json", "an OpenAPI document; its prose is replaced")
	prose := flag.String("prose", "api/prose.json", "the sentences")
	answers := flag.String("answers", "api/answers.json", "the failures that the structure's publisher left out")
	out := flag.String("out", "api/openapi.json", "the file to write")
	lenient := flag.Bool("lenient", false, "write the file even when prose is missing")
	flag.Parse()
	if err := run(*structure, *prose, *answers, *out, *lenient); err != nil {
		fmt.Fprintln(os.Stderr, "assemble:", err)
		os.Exit(1)
	}
}

func run(structure, prose, answers, out string, lenient bool) error {
	document, err := read(structure)
	if err != nil {
		return err
	}
	sentences, err := read(prose)
	if err != nil {
		return err
	}
	failures, err := read(answers)
	if err != nil {
		return err
	}
	if err := apigen.Complete(document, failures); err != nil {
		return err
	}
	if err := apigen.Assemble(document, sentences); err != nil && !lenient {
		return err
	}
	return os.WriteFile(out, append(document.Append(nil, ""), '\n'), 0o644)
}

func read(path string) (*apigen.Node, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return apigen.Parse(data)
}
