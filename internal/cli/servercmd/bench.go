package servercmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/cli/bench"
)

type benchFlags struct {
	options    bench.Options
	spawn      bool
	data       string
	partitions int
	quiet      bool
}

func benchCommand() *cobra.Command {
	f := &benchFlags{}
	c := &cobra.Command{
		Use:   "bench",
		Short: "Benchmark a server",
		Long: `Run generated processes against a server and print a JSON report of
throughput, latency, rejected requests and resource usage.

--spawn starts and measures a temporary Tutti server. --url targets any server of the
Orchestration Cluster API; add --pid to measure its resource usage on this machine.`,
		Example: `  tutti bench --spawn --duration 30s
  tutti bench --url http://127.0.0.1:8080 --pid 4242 --connections 16
  tutti bench --spawn --scenario one-task --rate 2000
  tutti bench --spawn --scenario realistic,realistic-grpc`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if f.spawn && (c.Flags().Changed("url") || c.Flags().Changed("grpc") || c.Flags().Changed("pid")) {
				return errors.New("--spawn cannot be combined with --url, --grpc or --pid")
			}
			return f.run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	flags := c.Flags()
	flags.SortFlags = false
	flags.StringSliceVar(&f.options.URLs, "url", []string{"http://127.0.0.1:8080"},
		"URL of the server, or of several nodes to spread the connections over")
	flags.StringSliceVar(&f.options.GRPC, "grpc", nil, "gRPC addresses (HOST:PORT) for the scenario realistic-grpc")
	flags.IntVar(&f.options.PID, "pid", 0, "process ID of a local server, to measure its resource usage")
	flags.BoolVar(&f.spawn, "spawn", false, "start a temporary server")
	flags.StringVar(&f.data, "data", os.TempDir(), `with --spawn: parent of the temporary data directory, or "memory"`)
	flags.IntVar(&f.partitions, "partitions", 1, "with --spawn: number of partitions")
	flags.StringSliceVar(&f.options.Scenarios, "scenario", bench.DefaultScenarios,
		"scenarios to run: "+strings.Join(bench.Scenarios, ", "))
	flags.DurationVar(&f.options.Duration, "duration", 10*time.Second, "measurement time per scenario")
	flags.DurationVar(&f.options.Warmup, "warmup", 2*time.Second, "warm-up time per scenario")
	flags.IntVar(&f.options.Connections, "connections", 32,
		"number of connections, each for creating instances and for completing jobs")
	flags.Float64Var(&f.options.Rate, "rate", 0, "instances created per second; 0 for unlimited")
	flags.IntVar(&f.options.Backlog, "backlog", 0, "maximum active instances; 0 for 16 per connection")
	flags.BoolVar(&f.quiet, "quiet", false, "print only the report")
	return c
}

func (f *benchFlags) run(ctx context.Context, out, log io.Writer) (err error) {
	if f.quiet {
		log = io.Discard
	}
	f.options.Progress = func(text string) { _, _ = fmt.Fprintln(log, text) }
	var spawned *bench.Spawned
	if f.spawn {
		var binary string
		binary, err = os.Executable()
		if err != nil {
			return fmt.Errorf("locating the tutti executable: %w", err)
		}
		if spawned, err = bench.Spawn(ctx, binary, f.data, f.partitions, log); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, spawned.Stop()) }()
		f.options.URLs, f.options.GRPC, f.options.PID = []string{spawned.URL}, []string{spawned.GRPC}, spawned.PID
	}
	report, err := bench.Run(ctx, f.options)
	if err != nil {
		return err
	}
	if spawned != nil {
		report.Server.StartMs = float64(spawned.StartupTime.Microseconds()) / 1000
		report.Server.FileSystem = spawned.FileSystem
	}
	encoder := json.NewEncoder(out)
	encoder.SetIndent("", "  ")
	return encoder.Encode(report)
}
