// Command licenses regenerates console/licenses.json from console/node_modules. Run it in the tools directory.
package main

import (
	"fmt"
	"os"

	"github.com/tutti-io/tutti/tools/release"
)

func main() {
	if err := release.WriteConsoleLicenses(".."); err != nil {
		fmt.Fprintln(os.Stderr, "licenses:", err)
		os.Exit(1)
	}
}
