// Command generate writes the generated files of packages contract, client and catalog. Run it in the tools directory.
package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"github.com/tutti-io/tutti/tools/apigen"
)

func main() {
	in := flag.String("contract", "../api/openapi.json", "the contract")
	own := flag.String("tutti", "../api/tutti.json", "the document of Tutti's own operations")
	server := flag.String("server", "../internal/gateway/contract", "the directory of package contract")
	client := flag.String("client", "../client", "the directory of package client")
	catalog := flag.String("catalog", "../internal/cli/catalog", "the directory of package catalog")
	flag.Parse()
	if err := run(*in, *own, *server, *client, *catalog); err != nil {
		fmt.Fprintln(os.Stderr, "generate:", err)
		os.Exit(1)
	}
}

func run(in, ownPath, server, client, catalog string) error {
	document, err := apigen.ParseFile(in)
	if err != nil {
		return err
	}
	own, err := apigen.ParseFile(ownPath)
	if err != nil {
		return err
	}
	apigen.AddOperations(document, own)
	model, err := apigen.Build(document)
	if err != nil {
		return err
	}
	for _, target := range []struct {
		emit      func(*apigen.Model) ([]apigen.File, error)
		directory string
	}{{apigen.Server, server}, {apigen.Client, client}, {apigen.Catalog, catalog}} {
		files, err := target.emit(model)
		if err != nil {
			return err
		}
		for _, f := range files {
			if err := os.WriteFile(filepath.Join(target.directory, f.Name), f.Content, 0o644); err != nil {
				return err
			}
		}
	}
	return nil
}
