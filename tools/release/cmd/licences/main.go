// Command licences writes console/licences.json, from what npm has installed below console: releases take the texts from there.
package main

import (
	"fmt"
	"os"

	"github.com/tutti-io/tutti/tools/release"
)

func main() {
	if err := release.KeepLicences("."); err != nil {
		fmt.Fprintln(os.Stderr, "licences:", err)
		os.Exit(1)
	}
}
