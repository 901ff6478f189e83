package servercmd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti"
)

// apiCoverageCommand returns the hidden command that lists the implemented API operations.
func apiCoverageCommand() *cobra.Command {
	return &cobra.Command{
		Use:    "api-coverage",
		Short:  "List the implemented API operations",
		Args:   cobra.NoArgs,
		Hidden: true, // for Tutti's developers
		RunE: func(c *cobra.Command, _ []string) (err error) {
			cluster, err := tutti.Open(tutti.Options{Logger: slog.New(slog.DiscardHandler)})
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, cluster.Close(context.Background())) }()
			built := 0
			operations := cluster.Operations()
			for _, o := range operations {
				mark := " 501"
				if o.Implemented {
					mark, built = "  ok", built+1
				}
				if _, err := fmt.Fprintf(c.OutOrStdout(), "%s  %-36s %-6s %s\n", mark, o.ID, o.Method, o.Path); err != nil {
					return err
				}
			}
			_, err = fmt.Fprintf(c.OutOrStdout(), "\n%d of %d operations are implemented, %d return 501.\n",
				built, len(operations), len(operations)-built)
			return err
		},
	}
}
