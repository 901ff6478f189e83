// Command assemble merges descriptions, error statuses and overrides into api/openapi.json, and copies the components
// that api/tutti.json shares with it. Run it in the tools directory. To adopt a new API version, pass its OpenAPI
// document as -structure.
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
	own := flag.String("tutti", "../api/tutti.json", "the document of Tutti's own operations")
	lenient := flag.Bool("lenient", false, "write the file even when prose is missing")
	flag.Parse()
	err := run(*structure, *prose, *errorStatuses, *overrides, *out, *lenient)
	if err == nil {
		err = copyComponents(*own, *out)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "assemble:", err)
		os.Exit(1)
	}
}

func run(structure, prose, errorStatuses, overrides, out string, lenient bool) error {
	document, err := apigen.ParseFile(structure)
	if err != nil {
		return err
	}
	descriptions, err := apigen.ParseFile(prose)
	if err != nil {
		return err
	}
	failures, err := apigen.ParseFile(errorStatuses)
	if err != nil {
		return err
	}
	patch, err := apigen.ParseFile(overrides)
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
	return write(out, document)
}

func copyComponents(ownPath, basePath string) error {
	own, err := apigen.ParseFile(ownPath)
	if err != nil {
		return err
	}
	base, err := apigen.ParseFile(basePath)
	if err != nil {
		return err
	}
	if err := apigen.CopySharedComponents(own, base); err != nil {
		return fmt.Errorf("%s: %w", ownPath, err)
	}
	return write(ownPath, own)
}

func write(path string, document *apigen.Node) error {
	return os.WriteFile(path, append(document.Append(nil, ""), '\n'), 0o644)
}
