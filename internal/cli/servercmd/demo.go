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

// exampleModel is the example that the demo runs.
const exampleModel = "order.bpmn"

type demoFlags struct {
	build          management.Build
	address        string
	patience, pace time.Duration
}

func demoCommand(build management.Build) *cobra.Command {
	f := &demoFlags{build: build}
	c := &cobra.Command{
		Use:   "demo",
		Short: "Run an example process and watch an instance move to its end",
		Long: `Deploy the example that comes with this program, start an instance, work its jobs and its
user tasks, and print how it moves to its end. Everything goes through the REST API. Other
instances' jobs of the same types, such as check-stock, are worked as well.

It happens on the cluster that --address or CAMUNDA_REST_ADDRESS names, or else on the one that
runs at http://127.0.0.1:8080. Where none does, a server is started for it, in memory, and ends
with it. "tutti help environment" tells how to say who you are.`,
		Example: `  tutti demo
  tutti demo --address http://127.0.0.1:9090`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error { return f.run(c.Context(), c.OutOrStdout()) },
	}
	c.Flags().StringVar(&f.address, "address", "", clientcmd.AddressUsage)
	c.Flags().DurationVar(&f.patience, "patience", 30*time.Second, "how long to wait for the end of the instance")
	c.Flags().DurationVar(&f.pace, "pace", 500*time.Millisecond, "how long a job takes, so that eyes can follow")
	return c
}

func (f *demoFlags) run(ctx context.Context, out io.Writer) error {
	cluster, err := clientcmd.Connect(f.address)
	if err != nil {
		return err
	}
	defer cluster.Close()
	if f.address == "" && cluster.Address() == "http://"+config.Default().Listen && !runs(ctx, cluster) {
		return f.inMemory(ctx, out)
	}
	_, _ = fmt.Fprintf(out, "%-10s %s\n", "server", cluster.Address())
	instance, err := f.show(ctx, out, cluster)
	if err != nil {
		return clientcmd.Explain(cluster, err)
	}
	_, err = fmt.Fprintf(out, "\nLook at it again:\n\n    %s get %s --address %s\n", self(), instance, cluster.Address())
	return err
}

// runs tells whether a cluster answers, be it that it wants to know who asks.
func runs(ctx context.Context, cluster *client.Client) bool {
	_, err := cluster.GetTopology(ctx, client.NoRetry(), client.Timeout(2*time.Second))
	return err == nil || errors.Is(err, client.ErrUnauthorized)
}

func (f *demoFlags) show(ctx context.Context, out io.Writer, cluster *client.Client) (client.ProcessInstanceKey, error) {
	model, err := examples.Files.ReadFile(exampleModel)
	if err != nil {
		return "", fmt.Errorf("reading the example: %w", err)
	}
	return demo.Run(ctx, demo.Options{
		Cluster: cluster, Name: exampleModel, Model: model, Out: out, Patience: f.patience, Pace: f.pace,
		Variables: demoVariables, Results: demoResults,
	})
}

// inMemory starts a server on some free port, for the demo alone.
func (f *demoFlags) inMemory(ctx context.Context, out io.Writer) (err error) {
	cfg := config.Default()
	cfg.Data, cfg.Listen, cfg.Management, cfg.ShutdownGrace = config.InMemory, "127.0.0.1:0", config.Off, time.Second
	slog.SetDefault(slog.New(slog.DiscardHandler)) // what is told here is the story of the instance
	s, err := start(ctx, f.build, cfg, new(slog.LevelVar))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.stop()) }()
	cluster, err := client.New(client.WithoutEnvironment(), client.WithAddress(s.url()), client.WithLogger(slog.Default()))
	if err != nil {
		return err
	}
	defer cluster.Close()
	_, _ = fmt.Fprintf(out, "%-10s one in memory at %s, for this demo only\n", "server", cluster.Address())
	_, err = f.show(ctx, out, cluster)
	return err
}

var demoVariables = map[string]any{
	"orderId": "A-1042",
	"items":   []any{map[string]any{"name": "lamp", "quantity": 2}},
}

// demoResults is what each type of job brings.
var demoResults = map[string]map[string]any{
	"check-stock": {"inStock": true},
	"ship-order":  {"trackingNumber": "B-77-1042"},
}
