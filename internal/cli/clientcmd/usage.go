package clientcmd

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
)

// usageError is a command line that is not right.
type usageError struct{ err error }

func (e *usageError) Error() string { return e.err.Error() }
func (e *usageError) Unwrap() error { return e.err }

func misused(format string, args ...any) error { return &usageError{fmt.Errorf(format, args...)} }

// strict lets a command and those below it say what they expect where they are called in another way.
func strict(c *cobra.Command) {
	if !c.HasSubCommands() {
		c.Args = expected(c.Args)
		return
	}
	c.Args = known
	if !c.Runnable() { // else nobody looks at the arguments
		c.RunE = func(c *cobra.Command, _ []string) error { return c.Help() }
	}
	for _, below := range c.Commands() {
		strict(below)
	}
}

// expected says how a command is called when its arguments are not right.
func expected(right cobra.PositionalArgs) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		if right == nil || right(c, args) == nil {
			return nil
		}
		return misused("expected %q, found %s: %q tells more", c.CommandPath()+strings.TrimPrefix(c.Use, c.Name()), count(len(args), "argument"), c.CommandPath()+" --help")
	}
}

// known refuses what is the name of no command, and tells the nearest that there are.
func known(c *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	near := ":"
	if c.SuggestionsMinimumDistance = min(2, len(args[0])/2); len(c.SuggestionsFor(args[0])) > 0 {
		near = fmt.Sprintf("; did you mean %s?", strings.Join(c.SuggestionsFor(args[0]), " or "))
	}
	return misused("unknown command %q%s %q lists what there is", args[0], near, c.CommandPath()+" --help")
}
