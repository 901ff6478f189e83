package clientcmd

import (
	"context"
	"encoding/json"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/dataexport"
)

func exportCommand() commandSpec {
	var filters filterFlags
	var format string
	var log dataexport.EventLog
	return commandSpec{
		use: "export PROCESS_ID", short: "Write the event log of a process as CSV or XES",
		long: `Write the finished tasks, call activities and events of all matching instances to standard output,
for process mining tools such as pm4py, Disco and ProM.`,
		example: "  tutti export order --started 30d.. --variable region > order.csv\n" +
			"  tutti export --format xes order | gzip > order.xes.gz",
		args: cobra.ExactArgs(1), suggest: suggestProcessIDs, noDryRun: true,
		flags: func(f *pflag.FlagSet) {
			filters.declare(f)
			f.StringVar(&format, "format", "csv", "csv or xes")
			f.StringSliceVar(&log.Variables, "variable", nil,
				"`NAMES` of variables to include; default: none in CSV, all in XES")
		},
		run: func(ctx context.Context, s *session, args []string) error {
			if format != "csv" && format != "xes" {
				return usageErrorf("--format: expected csv or xes, found %q", format)
			}
			if s.json {
				return usageErrorf("an event log has no JSON form: use --format csv or xes")
			}
			filter, err := filters.parse(ctx, s, args...)
			if err == nil {
				err = checkDeployed(ctx, s, filter.processID)
			}
			if err != nil {
				return err
			}
			log.Filter = filter.ProcessInstanceFilter
			api := func(ctx context.Context, method, path string, body any) (json.RawMessage, error) {
				return s.client.Call(ctx, method, path, body)
			}
			if format == "xes" {
				return log.WriteXES(ctx, api, s.out)
			}
			return log.WriteCSV(ctx, api, s.out)
		},
	}
}
