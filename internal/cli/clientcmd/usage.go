package clientcmd

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
)

// usageError marks an invalid command line (exit status 2).
type usageError struct{ err error }

func (e *usageError) Error() string { return e.err.Error() }
func (e *usageError) Unwrap() error { return e.err }

func usageErrorf(format string, args ...any) error { return &usageError{fmt.Errorf(format, args...)} }

// enforceUsage makes c and its subcommands return a usageError for invalid arguments.
func enforceUsage(c *cobra.Command) {
	if !c.HasSubCommands() {
		c.Args = withUsageHint(c.Args)
		return
	}
	c.Args = rejectUnknownCommand
	if !c.Runnable() { // cobra validates the arguments of runnable commands only
		c.RunE = func(c *cobra.Command, _ []string) error { return c.Help() }
	}
	for _, subcommand := range c.Commands() {
		enforceUsage(subcommand)
	}
}

// withUsageHint wraps an argument validator so that its error shows the expected usage.
func withUsageHint(validate cobra.PositionalArgs) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		if validate == nil || validate(c, args) == nil {
			return nil
		}
		return usageErrorf("expected %q, found %s: see %q", c.CommandPath()+strings.TrimPrefix(c.Use, c.Name()),
			countOf(len(args), "argument"), c.CommandPath()+" --help")
	}
}

// rejectUnknownCommand treats any argument as an unknown subcommand and suggests similar names.
func rejectUnknownCommand(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	suggestion := ":"
	if c.SuggestionsMinimumDistance = min(2, len(args[0])/2); len(c.SuggestionsFor(args[0])) > 0 {
		suggestion = fmt.Sprintf("; did you mean %s?", strings.Join(c.SuggestionsFor(args[0]), " or "))
	}
	return usageErrorf("unknown command %q%s see %q", args[0], suggestion, c.CommandPath()+" --help")
}
