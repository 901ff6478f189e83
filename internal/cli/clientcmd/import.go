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

func importVerb() verb {
	var instances, versions bool
	return verb{
		use: "import CLUSTER", short: "Copy models, and what runs, from another cluster", args: cobra.ExactArgs(1), complete: profileNames, keys: true, goesOn: true,
		long: `Copy the models, decisions and forms of another cluster, which is a profile or an address, and with --instances its process instances as well. Nothing is
changed there.

An instance begins here where it waits there, with its variables, tags, business id and assignees; timers begin to run anew, and jobs have all their retries. It goes on there, too:
stop the workers there before, and cancel there what came along. --quiet prints the keys for that. Doing it again brings what is new, and nothing twice.

What the API does not hand out stays behind: history, users and what they may do, documents, messages that are kept for later, and forms that neither a start event
nor an open task shows. So do instances that are inside of multi-instance, ad-hoc or event sub-processes or have called others, and those of which a branch waits to be joined. Each is
told with the reason.`,
		example: "  tutti import http://old.example.com:8080\n  tutti import old --instances --quiet | xargs tutti cancel --profile old",
		flags: func(f *pflag.FlagSet) {
			f.BoolVar(&instances, "instances", false, "copy the process instances that run, with the versions that they need")
			f.BoolVar(&versions, "all-versions", false, "copy every version of the processes, so that their numbers stay the same where none was deleted")
		},
		do: func(ctx context.Context, s *session, args []string) error {
			from, err := s.other(ctx, args[0])
			if err != nil {
				return err
			}
			defer from.Close()
			if _, err := from.GetTopology(ctx); err != nil {
				return Explain(from, err)
			}
			var items []transfer.Item
			t := transfer.Transfer{From: from, To: s.client, Told: func(i transfer.Item) {
				items = append(items, i)
				s.tellItem(i)
			}}
			needed := map[client.ProcessDefinitionKey]bool{}
			if instances {
				if needed, err = t.Needed(ctx); err != nil {
					return err
				}
			}
			err = t.Models(ctx, func(p client.ProcessDefinitionResult) bool { return versions || needed[p.ProcessDefinitionKey] })
			if err == nil && instances {
				err = t.Instances(ctx)
			}
			if err != nil {
				return err
			}
			return s.imported(items)
		},
	}
}

// other is a client of a cluster that is not the one that the command works with. An address gets no credentials: those of the environment are for another.
func (s *session) other(ctx context.Context, name string) (*client.Client, error) {
	environment := func(string) (string, bool) { return "", false }
	address := name
	if !strings.Contains(name, "://") {
		var err error
		if environment, err = s.chosen(ctx, name, ""); err != nil {
			return nil, err
		}
		address = ""
	}
	from, err := connect(address, environment)
	if err == nil && from.Address() == s.cluster() {
		_ = from.Close()
		return nil, misused("expected another cluster, found the one to copy into, %s: --address or --profile names that", s.cluster())
	}
	return from, err
}

func (s *session) tellItem(i transfer.Item) {
	i.ID = oneLine(i.ID)
	switch {
	case s.json:
	case s.quiet && i.Here != "":
		fmt.Fprintln(s.out, i.Key)
	case i.Left != "":
		s.say("left     %s %s: %s", i.Kind, strings.TrimSpace(i.ID+" "+i.Key), i.Left)
	case s.quiet:
	case i.Here != "":
		fmt.Fprintf(s.out, "copied   %s %s %s: here it is %s\n", i.Kind, i.ID, i.Key, i.Here)
	default:
		fmt.Fprintf(s.out, "copied   %s %s\n", i.Kind, i.ID)
	}
}

func (s *session) imported(items []transfer.Item) error {
	left := 0
	for _, i := range items {
		if i.Left != "" {
			left++
		}
	}
	if s.json {
		return s.print(append([]transfer.Item{}, items...))
	}
	switch {
	case len(items) == 0:
		s.say("Nothing to copy: what the other cluster has is here.")
	case left > 0:
		s.say("%s copied, %d left.", count(len(items)-left, "thing"), left)
	default:
		s.say("%s copied.", count(len(items), "thing"))
	}
	return nil
}
