package servercmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/examples"
	"github.com/tutti-io/tutti/internal/cli/clientcmd"
	"github.com/tutti-io/tutti/internal/cli/demo"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// exampleModel is the file in package examples that the demo runs.
const exampleModel = "order.bpmn"

type demoFlags struct {
	build         management.Build
	address       string
	timeout, pace time.Duration

	history, login   bool
	listen, password string
	output           string
}

func demoCommand(build management.Build) *cobra.Command {
	f := &demoFlags{build: build}
	c := &cobra.Command{
		Use:   "demo",
		Short: "Run an example process",
		Long: `Deploy the bundled example, start an instance, complete its jobs and user tasks, and print its
progress. The demo also completes other instances' jobs of the same types, such as check-stock.

It uses --address, CAMUNDA_REST_ADDRESS or http://127.0.0.1:8080. If no server runs at the
default address, it starts a temporary one. See "tutti help environment" for credentials.

With --history, the demo instead starts its own server in memory, fills it with 30 days of example
data and keeps serving. It ignores configuration files and never connects to another server.`,
		Example: `  tutti demo
  tutti demo --address http://127.0.0.1:9090
  tutti demo --history --login`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			switch isSet := c.Flags().Changed; {
			case f.history && (isSet("address") || isSet("timeout") || isSet("pace")):
				return c.FlagErrorFunc()(c, errors.New("--history starts its own server: omit --address, --timeout and --pace"))
			case f.history && isSet("output"):
				return f.writeHistory(c.Context(), c.OutOrStdout())
			case f.history:
				return f.serveHistory(c.Context(), c.OutOrStdout())
			case isSet("listen") || isSet("login") || isSet("password") || isSet("output"):
				return c.FlagErrorFunc()(c, errors.New("--listen, --login, --password and --output require --history"))
			}
			return f.run(c.Context(), c.OutOrStdout())
		},
	}
	c.Flags().StringVar(&f.address, "address", "", clientcmd.AddressUsage)
	c.Flags().DurationVar(&f.timeout, "timeout", 30*time.Second, "how long to wait for the instance to complete")
	c.Flags().DurationVar(&f.pace, "pace", 500*time.Millisecond, "simulated duration of each job")
	c.Flags().BoolVar(&f.history, "history", false, "serve 30 days of example data from memory")
	c.Flags().StringVar(&f.listen, "listen", config.Default().Listen, "with --history: address to listen on")
	c.Flags().BoolVar(&f.login, "login", false, "with --history: require authentication on a loopback address too")
	c.Flags().StringVar(&f.password, "password", "", "with --history: password of the demo users (default: random)")
	c.Flags().StringVar(&f.output, "output", "", "with --history: write the data to this new data directory and exit")
	c.MarkFlagsMutuallyExclusive("output", "listen")
	c.MarkFlagsMutuallyExclusive("output", "login")
	return c
}

// run runs the demo on a server, or in memory if no address is given and the default server is unreachable.
func (f *demoFlags) run(ctx context.Context, out io.Writer) error {
	cluster, err := clientcmd.Connect(f.address)
	if err != nil {
		return err
	}
	defer cluster.Close()
	if f.address == "" && cluster.Address() == "http://"+config.Default().Listen && !isReachable(ctx, cluster) {
		return f.runInMemory(ctx, out)
	}
	_, _ = fmt.Fprintf(out, "%-10s %s\n", "server", cluster.Address())
	instance, err := f.runOn(ctx, out, cluster)
	if err != nil {
		return clientcmd.Explain(cluster, err)
	}
	_, err = fmt.Fprintf(out, "\nInspect the instance:\n\n    %s get %s --address %s\n",
		executableName(), instance, cluster.Address())
	return err
}

// isReachable reports whether a cluster responds, even if only with 401.
func isReachable(ctx context.Context, cluster *client.Client) bool {
	_, err := cluster.GetTopology(ctx, client.NoRetry(), client.Timeout(2*time.Second))
	return err == nil || errors.Is(err, client.ErrUnauthorized)
}

// runOn deploys and runs the example process on cluster and returns the instance's key.
func (f *demoFlags) runOn(
	ctx context.Context, out io.Writer, cluster *client.Client,
) (client.ProcessInstanceKey, error) {
	model, err := examples.Files.ReadFile(exampleModel)
	if err != nil {
		return "", fmt.Errorf("reading the example: %w", err)
	}
	return demo.Run(ctx, demo.Options{
		Cluster: cluster, Name: exampleModel, Model: model, Out: out, Timeout: f.timeout, Pace: f.pace,
		Variables: demoVariables, Results: demoResults,
	})
}

// runInMemory runs the demo on a temporary in-memory server.
func (f *demoFlags) runInMemory(ctx context.Context, out io.Writer) (err error) {
	cfg := config.Default()
	cfg.Data, cfg.Listen, cfg.Management, cfg.ShutdownGrace = config.InMemory, "127.0.0.1:0", config.Off, time.Second
	slog.SetDefault(slog.New(slog.DiscardHandler)) // keep server logs out of the demo's output
	s, err := startServer(ctx, f.build, cfg, new(slog.LevelVar))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.stop()) }()
	cluster, err := client.New(client.WithoutEnvironment(), client.WithAddress(s.url()), client.WithLogger(slog.Default()))
	if err != nil {
		return err
	}
	defer cluster.Close()
	_, _ = fmt.Fprintf(out, "%-10s %s (temporary, in memory)\n", "server", cluster.Address())
	_, err = f.runOn(ctx, out, cluster)
	return err
}

var demoVariables = map[string]any{
	"orderId": "A-1042",
	"items":   []any{map[string]any{"name": "lamp", "quantity": 2}},
}

// demoResults holds the completion variables by job type.
var demoResults = map[string]map[string]any{
	"check-stock": {"inStock": true},
	"ship-order":  {"trackingNumber": "B-77-1042"},
}
