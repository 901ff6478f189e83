package clientcmd

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/cli/catalog"
)

// membership is who or what can be given to whom: a role to a user, a user to a group.
type membership struct {
	verb  string
	below verb
}

// way is to give or to take.
type way struct{ verb, word, does string }

// memberships are the commands for all that can belong to something, such as "assign role admin --to-user ada".
func memberships() (list []membership) {
	for _, way := range []way{{"assign", "to", "Assign"}, {"unassign", "from", "Unassign"}} {
		for _, what := range []string{"role", "user", "group", "mapping-rule", "client"} {
			if targets := targetsOf(way.verb, what, way.word); len(targets) > 0 {
				list = append(list, membership{way.verb, membershipVerb(way, what, targets)})
			}
		}
	}
	return list
}

// targetsOf finds the operations by the names of flags: "to-user" is assignRoleToUser.
func targetsOf(verb, what, word string) map[string]*catalog.Operation {
	targets := map[string]*catalog.Operation{}
	for _, whom := range []string{"user", "group", "mapping-rule", "client", "tenant"} {
		if op := catalog.ByID(camel(verb + "-" + what + "-" + word + "-" + whom)); op != nil {
			targets[word+"-"+whom] = op
		}
	}
	return targets
}

// whomOf lists the targets as a sentence has them: "a group or a tenant".
func whomOf(targets map[string]*catalog.Operation) string {
	var all []string
	for _, flag := range slices.Sorted(maps.Keys(targets)) {
		_, target, _ := strings.Cut(flag, "-")
		all = append(all, article(strings.ReplaceAll(target, "-", " ")))
	}
	last := len(all) - 1
	if last == 0 {
		return all[0]
	}
	return strings.Join(all[:last], ", ") + " or " + all[last]
}

func membershipVerb(way way, what string, targets map[string]*catalog.Operation) verb {
	word := way.word
	whom := map[string]*string{}
	return verb{
		use: what + " ID", short: way.does + " " + article(spaced(camel(what))) + " " + word + " " + whomOf(targets), aliases: []string{what + "s"}, args: cobra.ExactArgs(1),
		flags: func(f *pflag.FlagSet) {
			for flag := range targets {
				whom[flag] = f.String(flag, "", word+" which "+strings.ReplaceAll(strings.TrimPrefix(flag, word+"-"), "-", " "))
			}
		},
		do: func(ctx context.Context, s *session, args []string) error {
			done := false
			for flag, op := range targets {
				if *whom[flag] == "" {
					continue
				}
				ids := []string{args[0], *whom[flag]}
				if first := op.Params()[0]; !strings.HasPrefix(first, camel(what)) && (what != "user" || first != "username") {
					ids[0], ids[1] = ids[1], ids[0] // the path begins with the target
				}
				q, err := newRequest(s, op, &members{}, nil, ids, nil)
				if err != nil {
					return err
				}
				if _, err := q.send(ctx, s); err != nil {
					return err
				}
				done = true
			}
			if !done {
				return misused("expected whom to %s it %s, such as --%s-user ada, found nobody: \"tutti %s %s --help\" lists the others", strings.ToLower(way.does), word, word, way.verb, what)
			}
			return s.done(struct{}{}, "Done.")
		},
	}
}
