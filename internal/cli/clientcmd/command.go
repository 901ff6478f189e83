package clientcmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/term"

	"github.com/tutti-io/tutti/client"
)

// commandSpec declares a command: its help, flags, implementation and shell completion.
type commandSpec struct {
	use, short, long, example string
	aliases                   []string
	args                      cobra.PositionalArgs
	flags                     func(*pflag.FlagSet)
	printsKeys                bool // supports --quiet
	offline                   bool // needs no cluster connection
	isResourceGroup           bool // only groups resource subcommands
	noDryRun                  bool // sends many requests, so --dry-run is not offered
	subcommands               []commandSpec
	run                       func(ctx context.Context, s *session, args []string) error
	// returns shell completions for the next argument
	suggest func(ctx context.Context, s *session, args []string) []string
}

func (v commandSpec) name() string {
	name, _, _ := strings.Cut(v.use, " ")
	return name
}

func allCommands() []commandSpec {
	return withResourceCommands(slices.Concat([]commandSpec{profileCommand()}, modelCommands(),
		[]commandSpec{initCommand(), lintCommand(), testCommand()}, instanceCommands(), instanceUpdateCommands(),
		[]commandSpec{countCommand(), historyCommand(), exportCommand(), migrateCommand(), modifyCommand()},
		taskCommands(), jobCommands(), []commandSpec{workCommand(), workerCommand(), topCommand()}, incidentCommands(),
		messageCommands(), clusterCommands(), []commandSpec{importCommand(), adminCommand(), secretsCommand()}))
}

// system provides the clock, environment variables and terminal detection, which tests replace.
type system struct {
	now        func() time.Time
	lookupEnv  func(string) (string, bool)
	isTerminal func(stream any) bool
}

func isTerminal(stream any) bool {
	f, ok := stream.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// AddTo adds the client commands to root. The help lists root's existing commands after them.
func AddTo(root *cobra.Command) { addTo(root, system{time.Now, os.LookupEnv, isTerminal}) }

func addTo(root *cobra.Command, w system) {
	root.AddGroup(&cobra.Group{ID: "cluster", Title: "Workflow commands:"},
		&cobra.Group{ID: "resources", Title: `Resource commands (for example, "tutti list users"):`},
		&cobra.Group{ID: "program", Title: "Server and utility commands:"})
	for _, c := range root.Commands() {
		c.GroupID = "program"
		enforceUsage(c)
	}
	root.Args = rejectUnknownCommand
	root.SetHelpCommandGroupID("program")
	root.SetCompletionCommandGroupID("program")
	root.CompletionOptions.HiddenDefaultCmd = false
	for _, v := range allCommands() {
		c := v.cobraCommand(w)
		c.GroupID = "cluster"
		if v.isResourceGroup {
			c.GroupID = "resources"
		}
		root.AddCommand(c)
	}
	root.AddCommand(helpTopics()...)
	before := root.FlagErrorFunc()
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error { return &usageError{before(c, err)} })
}

// session holds the client, streams and common flags of one command invocation.
type session struct {
	system
	client  *client.Client
	address string // --address
	profile string // --profile
	dryRun  bool   // --dry-run
	in      io.Reader
	out     io.Writer
	errOut  io.Writer
	json    bool
	quiet   bool
}

func (v commandSpec) cobraCommand(w system) *cobra.Command {
	s := session{system: w}
	c := &cobra.Command{Use: v.use, Short: v.short, Long: v.long, Example: v.example, Aliases: v.aliases}
	for _, subcommand := range v.subcommands {
		c.AddCommand(subcommand.cobraCommand(w))
	}
	if v.run == nil {
		enforceUsage(c)
		return c
	}
	v.declareFlags(c.Flags(), &s)
	s.registerFlagCompletions(c)
	c.Args = withUsageHint(v.args)
	c.RunE = func(c *cobra.Command, args []string) error {
		s.in, s.out, s.errOut = c.InOrStdin(), c.OutOrStdout(), c.ErrOrStderr()
		if v.offline {
			return v.run(c.Context(), &s, args)
		}
		if err := s.openClient(c.Context()); err != nil {
			return err
		}
		defer s.client.Close()
		if err := v.run(c.Context(), &s, args); !errors.Is(err, errDryRun) {
			return s.explain(err)
		}
		return nil
	}
	if v.suggest != nil {
		c.ValidArgsFunction = func(c *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			ctx, cancel := context.WithTimeout(c.Context(), completionTimeout)
			defer cancel()
			if s.openClient(ctx) != nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			defer s.client.Close()
			return v.suggest(ctx, &s, args), cobra.ShellCompDirectiveNoFileComp
		}
	}
	return c
}

// declareFlags adds the common flags and the command's own.
func (v commandSpec) declareFlags(f *pflag.FlagSet, s *session) {
	f.BoolVar(&s.json, "json", false, "print JSON")
	if !v.offline {
		f.StringVar(&s.address, "address", "", AddressUsage)
		f.StringVar(&s.profile, "profile", "", `connection profile to use (see "tutti profile")`)
	}
	if !v.offline && !v.noDryRun {
		f.BoolVar(&s.dryRun, "dry-run", false, "print the request instead of sending it")
	}
	if v.printsKeys {
		f.BoolVarP(&s.quiet, "quiet", "q", false, "print only keys")
	}
	if v.flags != nil {
		v.flags(f)
	}
}

// completionTimeout bounds the requests made for shell completion.
const completionTimeout = 2 * time.Second

func (s *session) openClient(ctx context.Context) error {
	environment, err := s.resolveProfile(ctx, s.profile, s.address)
	if err != nil {
		return err
	}
	var opts []client.Option
	if s.dryRun {
		opts = dryRunTransport{s}.options()
	}
	s.client, err = connect(s.address, environment, opts...)
	return err
}

// AddressUsage is the help text of --address.
const AddressUsage = "cluster address (default: CAMUNDA_REST_ADDRESS or http://127.0.0.1:8080)"

// Connect returns a client for address, or for CAMUNDA_REST_ADDRESS if it is empty. Credentials come from the
// environment.
func Connect(address string) (*client.Client, error) { return connect(address, os.LookupEnv) }

func connect(address string, environment func(string) (string, bool), opts ...client.Option) (*client.Client, error) {
	opts = append(opts, client.WithEnvironment(environment), client.WithUserAgent("tutti"))
	if address != "" {
		opts = append(opts, client.WithAddress(address))
	}
	c, err := client.New(opts...)
	if err != nil {
		return nil, usageErrorf("%s", strings.Replace(err.Error(), "WithAddress", "--address", 1))
	}
	return c, nil
}

// printOutcome prints a confirmation message, or the response with --json.
func (s *session) printOutcome(response any, format string, args ...any) error {
	if s.json {
		return s.printJSON(response)
	}
	_, err := fmt.Fprintf(s.out, format+"\n", args...)
	return err
}

func (s *session) printJSON(v any) error {
	e := json.NewEncoder(s.out)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(v)
}

// logf prints a sanitized line to standard error.
func (s *session) logf(format string, args ...any) {
	fmt.Fprintln(s.errOut, sanitize(fmt.Sprintf(format, args...)))
}

// hintf is like logf but prints nothing with --quiet.
func (s *session) hintf(format string, args ...any) {
	if !s.quiet {
		s.logf(format, args...)
	}
}

func (s *session) clusterAddress() string { return s.client.Address() }
