package cli

import (
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/gateway/management"
)

func versionCommand(build management.Build) *cobra.Command {
	var asJSON bool
	c := &cobra.Command{
		Use:   "version",
		Short: "Print the version",
		Args:  cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if asJSON {
				return json.NewEncoder(c.OutOrStdout()).Encode(build)
			}
			_, err := fmt.Fprintln(c.OutOrStdout(), versionLine(build))
			return err
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

func versionLine(build management.Build) string {
	line := fmt.Sprintf("tutti %s %s %s", build.Version, build.Go, build.Platform)
	if build.Revision != "" {
		line += " revision " + build.Revision
	}
	return line
}
