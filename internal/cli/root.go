// Package cli assembles the tutti command from the subcommands in packages servercmd, evalcmd and clientcmd.
package cli

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/cli/clientcmd"
	"github.com/tutti-io/tutti/internal/cli/evalcmd"
	"github.com/tutti-io/tutti/internal/cli/servercmd"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// Main runs the command in os.Args and returns the exit status.
func Main(version string) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop) // a second signal terminates the process immediately
	err := rootCommand(management.ReadBuild(version)).ExecuteContext(ctx)
	if err != nil {
		fmt.Fprintln(os.Stderr, "tutti:", err)
	}
	return clientcmd.ExitStatus(err)
}

func rootCommand(build management.Build) *cobra.Command {
	root := &cobra.Command{
		Use:   "tutti",
		Short: "A BPMN workflow engine compatible with Camunda 8",
		Long: `Tutti is a workflow engine for BPMN, DMN and user tasks. It serves Camunda 8's
Orchestration Cluster API.

Without a command, tutti starts a server. See "tutti serve --help" for all server flags.`,
		Version:       versionLine(build),
		SilenceUsage:  true,
		SilenceErrors: true,
	}
	root.SetVersionTemplate("{{.Version}}\n")
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error {
		return fmt.Errorf("%w; see %q", err, c.CommandPath()+" --help")
	})
	root.AddCommand(versionCommand(build))
	servercmd.AddTo(root, build)
	evalcmd.AddTo(root)
	clientcmd.AddTo(root) // last, because it groups the other commands and wraps their usage errors
	return root
}
