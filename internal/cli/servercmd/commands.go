// Package servercmd implements the commands that run and operate a server: serve, demo, bench, backup, restore,
// verify-data, cluster and health. It connects the embeddable cluster of package tutti to listeners, TLS, gRPC, MCP,
// connectors, metrics and scheduled backups.
package servercmd

import (
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/gateway/management"
)

// commonFlags are the server flags that the root command's help shows. It accepts all others too.
var commonFlags = []string{"config", "data", "listen", "management", "partitions", "open"}

// AddTo adds the server commands to root and makes root itself behave like "serve".
func AddTo(root *cobra.Command, build management.Build) {
	serve := serveCommand(build)
	root.RunE = serve.RunE
	serve.Flags().VisitAll(func(f *pflag.Flag) {
		rootFlag := *f
		rootFlag.Hidden = !slices.Contains(commonFlags, f.Name)
		root.Flags().AddFlag(&rootFlag)
	})
	root.AddCommand(serve, demoCommand(build), benchCommand(), backupCommand(build.Version), restoreCommand(),
		verifyDataCommand(), clusterCommand(), databaseCommand(), healthCommand(), apiCoverageCommand())
}
