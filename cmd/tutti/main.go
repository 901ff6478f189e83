// Command tutti is the Tutti server and its command-line interface.
package main

import (
	"os"

	"github.com/tutti-io/tutti/internal/cli"
)

// version is set by the linker. If it is empty, Go's build information supplies the version.
var version string

func main() {
	os.Exit(cli.Main(version))
}
