package clientcmd

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/cli/lint"
)

// completeFlags lets a shell complete the values of flags that have a few: states, profiles, rules.
func (s *session) completeFlags(c *cobra.Command) {
	c.Flags().VisitAll(func(f *pflag.Flag) {
		var choices func() []string
		switch value, isTyped := f.Value.(typed); {
		case isTyped && len(value.choices) > 0:
			choices = func() []string { return value.choices }
		case f.Name == "profile":
			choices = func() []string { return profileNames(c.Context(), s, nil) }
		case f.Name == "explain" || f.Name == "skip":
			choices = ruleNames
		default:
			return
		}
		_ = c.RegisterFlagCompletionFunc(f.Name, func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return choices(), cobra.ShellCompDirectiveNoFileComp
		}) // the flag is there, and has none yet
	})
}

func ruleNames() (names []string) {
	for _, rule := range lint.Rules {
		names = append(names, rule.Name+"\t"+rule.Title)
	}
	return names
}
