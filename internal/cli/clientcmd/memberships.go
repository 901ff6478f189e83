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

// nestedCommand is a subcommand with the name of its parent command.
type nestedCommand struct {
	parent string
	spec   commandSpec
}

// assignDirection holds the words that differ between the assign and unassign commands.
type assignDirection struct{ verb, preposition, title string }

// membershipCommands returns the assign and unassign subcommands, such as "assign role admin --to-user ada".
func membershipCommands() (list []nestedCommand) {
	for _, direction := range []assignDirection{{"assign", "to", "Assign"}, {"unassign", "from", "Unassign"}} {
		for _, noun := range []string{"role", "user", "group", "mapping-rule", "client"} {
			if targets := membershipOperations(direction.verb, noun, direction.preposition); len(targets) > 0 {
				list = append(list, nestedCommand{direction.verb, membershipCommand(direction, noun, targets)})
			}
		}
	}
	return list
}

// membershipOperations maps flag names to API operations, such as "to-user" to assignRoleToUser.
func membershipOperations(verb, noun, preposition string) map[string]*catalog.Operation {
	targets := map[string]*catalog.Operation{}
	for _, target := range []string{"user", "group", "mapping-rule", "client", "tenant"} {
		if op := catalog.ByID(camelCase(verb + "-" + noun + "-" + preposition + "-" + target)); op != nil {
			targets[preposition+"-"+target] = op
		}
	}
	return targets
}

// describeTargets lists the target types for help text, such as "a group or a tenant".
func describeTargets(targets map[string]*catalog.Operation) string {
	var all []string
	for _, flag := range slices.Sorted(maps.Keys(targets)) {
		_, target, _ := strings.Cut(flag, "-")
		all = append(all, withArticle(strings.ReplaceAll(target, "-", " ")))
	}
	last := len(all) - 1
	if last == 0 {
		return all[0]
	}
	return strings.Join(all[:last], ", ") + " or " + all[last]
}

func membershipCommand(direction assignDirection, noun string, targets map[string]*catalog.Operation) commandSpec {
	preposition := direction.preposition
	targetIDs := map[string]*string{}
	return commandSpec{
		use: noun + " ID",
		short: direction.title + " " + withArticle(splitCamelCase(camelCase(noun))) + " " + preposition + " " +
			describeTargets(targets),
		aliases: []string{noun + "s"},
		args:    cobra.ExactArgs(1),
		flags: func(f *pflag.FlagSet) {
			for flag := range targets {
				targetIDs[flag] = f.String(flag, "",
					"ID of the "+strings.ReplaceAll(strings.TrimPrefix(flag, preposition+"-"), "-", " "))
			}
		},
		run: func(ctx context.Context, s *session, args []string) error {
			done := false
			for flag, op := range targets {
				if *targetIDs[flag] == "" {
					continue
				}
				ids := []string{args[0], *targetIDs[flag]}
				if first := op.PathParams()[0]; !strings.HasPrefix(first, camelCase(noun)) &&
					(noun != "user" || first != "username") {
					ids[0], ids[1] = ids[1], ids[0] // the path begins with the target
				}
				q, err := newRequest(s, op, &fieldFlags{}, nil, ids, nil)
				if err != nil {
					return err
				}
				if _, err := q.send(ctx, s); err != nil {
					return err
				}
				done = true
			}
			if !done {
				return usageErrorf(`missing the target to %s %s, such as --%s-user ada: see "tutti %s %s --help"`,
					strings.ToLower(direction.title), preposition, preposition, direction.verb, noun)
			}
			return s.printOutcome(struct{}{}, "Done.")
		},
	}
}
