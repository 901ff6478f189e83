// Command assemble merges descriptions, error statuses and overrides into api/openapi.json. Run it in the tools
// directory. To adopt a new API version, pass its OpenAPI document as -structure.
package main

import (
	"flag"
	"fmt"
	"os"

	"github.com/tutti-io/tutti/tools/apigen"
)

func main() {
	structure := flag.String("structure", "../api/openapi.json", "an OpenAPI document; its prose is replaced")
	prose := flag.String("prose", "../api/prose.json", "the descriptions")
	errorStatuses := flag.String("error-statuses", "../api/error-statuses.json", "error statuses to add")
	overrides := flag.String("overrides", "../api/overrides.json", "a JSON merge patch to apply")
	out := flag.String("out", "../api/openapi.json", "the file to write")
	lenient := flag.Bool("lenient", false, "write the file even when prose is missing")
	flag.Parse()
	if err := run(*structure, *prose, *errorStatuses, *overrides, *out, *lenient); err != nil {
		fmt.Fprintln(os.Stderr, "assemble:", err)
		os.Exit(1)
	}
}

func run(structure, prose, errorStatuses, overrides, out string, lenient bool) error {
	document, err := read(structure)
	if err != nil {
		return err
	}
	descriptions, err := read(prose)
	if err != nil {
		return err
	}
	failures, err := read(errorStatuses)
	if err != nil {
		return err
	}
	patch, err := read(overrides)
	if err != nil {
		return err
	}
	apigen.MergePatch(document, patch)
	if err := apigen.AddErrorStatuses(document, failures); err != nil {
		return err
	}
	if err := apigen.Assemble(document, descriptions); err != nil && !lenient {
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
