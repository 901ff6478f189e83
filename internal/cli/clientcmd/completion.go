package clientcmd

import (
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/cli/lint"
)

// registerFlagCompletions enables shell completion for flags that take an enum value, a profile or a lint rule.
func (s *session) registerFlagCompletions(c *cobra.Command) {
	c.Flags().VisitAll(func(f *pflag.Flag) {
		var choices func() []string
		switch value, isTyped := f.Value.(fieldValue); {
		case isTyped && len(value.choices) > 0:
			choices = func() []string { return value.choices }
		case f.Name == "profile":
			choices = func() []string { return suggestProfileNames(c.Context(), s, nil) }
		case f.Name == "explain" || f.Name == "skip":
			choices = lintRuleCompletions
		default:
			return
		}
		_ = c.RegisterFlagCompletionFunc(f.Name, func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return choices(), cobra.ShellCompDirectiveNoFileComp
		}) // cannot fail: the flag exists and has no completion yet
	})
}

func lintRuleCompletions() (names []string) {
	for _, rule := range lint.Rules {
		names = append(names, rule.Name+"\t"+rule.Title)
	}
	return names
}
