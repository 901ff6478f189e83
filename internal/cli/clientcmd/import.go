package clientcmd

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/cli/transfer"
)

func importCommand() commandSpec {
	var instances, versions bool
	return commandSpec{
		use:        "import CLUSTER",
		short:      "Import models and active instances from another cluster",
		args:       cobra.ExactArgs(1),
		suggest:    suggestProfileNames,
		printsKeys: true,
		noDryRun:   true,
		long: `Copy processes, decisions and forms from another cluster, given as a profile name or an address.
The source cluster is not modified. Running the command again imports only new items.

With --instances, each active process instance is restarted here at its current elements, with
its variables, tags, business ID and assignees. Timers restart and job retries are reset. The
source instances keep running: stop their workers first, and cancel them afterwards using the
keys that --quiet prints.

History, users, authorizations, documents and buffered messages are not imported. Forms are
imported only if a start event or an open user task uses them. An instance is skipped and
reported if it is inside a multi-instance activity, an ad-hoc or event sub-process or a call
activity, or if it waits at a joining gateway.`,
		example: "  tutti import http://old.example.com:8080\n  tutti import old --instances --quiet | xargs tutti cancel " +
			"--profile old",
		flags: func(f *pflag.FlagSet) {
			f.BoolVar(&instances, "instances", false, "also import active process instances and the versions they use")
			f.BoolVar(&versions, "all-versions", false,
				"import all process versions, which preserves version numbers unless some were deleted")
		},
		run: func(ctx context.Context, s *session, args []string) error {
			from, err := s.connectSource(ctx, args[0])
			if err != nil {
				return err
			}
			defer from.Close()
			if _, err := from.GetTopology(ctx); err != nil {
				return Explain(from, err)
			}
			var items []transfer.Item
			t := transfer.Transfer{From: from, To: s.client, OnItem: func(i transfer.Item) {
				items = append(items, i)
				s.printImportItem(i)
			}}
			needed := map[client.ProcessDefinitionKey]bool{}
			if instances {
				if needed, err = t.VersionsInUse(ctx); err != nil {
					return err
				}
			}
			err = t.CopyModels(ctx, func(p client.ProcessDefinitionResult) bool {
				return versions || needed[p.ProcessDefinitionKey]
			})
			if err == nil && instances {
				err = t.CopyInstances(ctx)
			}
			if err != nil {
				return err
			}
			return s.printImportSummary(items)
		},
	}
}

// connectSource returns a client for the source cluster, given as a profile name or an address. An address gets no
// credentials, because those in the environment belong to the target cluster.
func (s *session) connectSource(ctx context.Context, name string) (*client.Client, error) {
	environment := func(string) (string, bool) { return "", false }
	address := name
	if !strings.Contains(name, "://") {
		var err error
		if environment, err = s.resolveProfile(ctx, name, ""); err != nil {
			return nil, err
		}
		address = ""
	}
	from, err := connect(address, environment)
	if err == nil && from.Address() == s.clusterAddress() {
		_ = from.Close()
		return nil, usageErrorf("source and target are both %s: select the target with --address or --profile",
			s.clusterAddress())
	}
	return from, err
}

func (s *session) printImportItem(i transfer.Item) {
	i.ID = oneLine(i.ID)
	switch {
	case s.json:
	case s.quiet && i.TargetKey != "":
		fmt.Fprintln(s.out, i.Key)
	case i.SkipReason != "":
		s.logf("skipped  %s %s: %s", i.Kind, strings.TrimSpace(i.ID+" "+i.Key), i.SkipReason)
	case s.quiet:
	case i.TargetKey != "":
		fmt.Fprintf(s.out, "copied   %s %s %s as %s\n", i.Kind, i.ID, i.Key, i.TargetKey)
	default:
		fmt.Fprintf(s.out, "copied   %s %s\n", i.Kind, i.ID)
	}
}

func (s *session) printImportSummary(items []transfer.Item) error {
	skipped := 0
	for _, i := range items {
		if i.SkipReason != "" {
			skipped++
		}
	}
	if s.json {
		return s.printJSON(append([]transfer.Item{}, items...))
	}
	switch {
	case len(items) == 0:
		s.logf("Nothing to import: the target is up to date.")
	case skipped > 0:
		s.logf("%s copied, %d skipped.", countOf(len(items)-skipped, "item"), skipped)
	default:
		s.logf("%s copied.", countOf(len(items), "item"))
	}
	return nil
}
