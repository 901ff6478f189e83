// Package evalcmd implements "tutti feel" and "tutti dmn", which evaluate expressions and decisions without a server.
package evalcmd

import "github.com/spf13/cobra"

// AddTo adds the feel and dmn commands to root.
func AddTo(root *cobra.Command) {
	root.AddCommand(feelCommand(), dmnCommand())
}
