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

	"github.com/tutti-io/tutti/client"
)

// verb is one command.
type verb struct {
	use, short, long, example string
	aliases                   []string
	args                      cobra.PositionalArgs
	flags                     func(*pflag.FlagSet)
	keys                      bool   // it can print nothing but keys
	local                     bool   // it asks no cluster
	resources                 bool   // it has no way of its own, but one for each resource
	goesOn                    bool   // until it is interrupted, so that there is no one request to show
	below                     []verb // commands that begin with its name
	do                        func(ctx context.Context, s *session, args []string) error
	complete                  func(ctx context.Context, s *session, args []string) []string // what the next argument may be
}

func (v verb) name() string {
	name, _, _ := strings.Cut(v.use, " ")
	return name
}

// verbs are all commands.
func verbs() []verb {
	return withResources(slices.Concat([]verb{profileVerb()}, modelVerbs(), []verb{initVerb(), lintVerb(), testVerb()}, instanceVerbs(), changeVerbs(), taskVerbs(), jobVerbs(), []verb{workVerb(), workerVerb(), topVerb()}, incidentVerbs(), messageVerbs(), clusterVerbs(), []verb{importVerb()}))
}

// world is what commands depend on beside the cluster; tests have one of their own.
type world struct {
	now         func() time.Time
	environment func(string) (string, bool)
}

// AddTo gives the program the commands of this package. Those that it has already are listed after them.
func AddTo(root *cobra.Command) { addTo(root, world{time.Now, os.LookupEnv}) }

func addTo(root *cobra.Command, w world) {
	root.AddGroup(&cobra.Group{ID: "cluster", Title: "Work with a cluster:"},
		&cobra.Group{ID: "resources", Title: "The same for every resource of the API, such as \"tutti list users\":"}, &cobra.Group{ID: "program", Title: "Run one, and look into things:"})
	for _, c := range root.Commands() {
		c.GroupID = "program"
		strict(c)
	}
	root.Args = known
	root.SetHelpCommandGroupID("program")
	root.SetCompletionCommandGroupID("program")
	root.CompletionOptions.HiddenDefaultCmd = false
	for _, v := range verbs() {
		c := v.command(w)
		c.GroupID = "cluster"
		if v.resources {
			c.GroupID = "resources"
		}
		root.AddCommand(c)
	}
	root.AddCommand(topics()...)
	before := root.FlagErrorFunc()
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error { return &usageError{before(c, err)} })
}

// session is one run of a command: the cluster and how to talk to whoever asked.
type session struct {
	world
	client  *client.Client
	address string // as --address says; empty: as the environment does
	profile string // as --profile says
	dry     bool   // show the request instead of sending it
	in      io.Reader
	out     io.Writer
	aside   io.Writer // for what is no result
	json    bool
	quiet   bool
}

func (v verb) command(w world) *cobra.Command {
	s := session{world: w}
	c := &cobra.Command{Use: v.use, Short: v.short, Long: v.long, Example: v.example, Aliases: v.aliases}
	for _, below := range v.below {
		c.AddCommand(below.command(w))
	}
	if v.do == nil {
		strict(c)
		return c
	}
	v.declare(c.Flags(), &s)
	s.completeFlags(c)
	c.Args = expected(v.args)
	c.RunE = func(c *cobra.Command, args []string) error {
		s.in, s.out, s.aside = c.InOrStdin(), c.OutOrStdout(), c.ErrOrStderr()
		if v.local {
			return v.do(c.Context(), &s, args)
		}
		if err := s.open(c.Context()); err != nil {
			return err
		}
		defer s.client.Close()
		if err := v.do(c.Context(), &s, args); !errors.Is(err, errDry) {
			return s.explain(err)
		}
		return nil
	}
	if v.complete != nil {
		c.ValidArgsFunction = func(c *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			ctx, cancel := context.WithTimeout(c.Context(), completionTime)
			defer cancel()
			if s.open(ctx) != nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			defer s.client.Close()
			return v.complete(ctx, &s, args), cobra.ShellCompDirectiveNoFileComp
		}
	}
	return c
}

// declare makes the flags that all commands have, and the command's own.
func (v verb) declare(f *pflag.FlagSet, s *session) {
	f.BoolVar(&s.json, "json", false, "print the API's own JSON")
	if !v.local {
		f.StringVar(&s.address, "address", "", AddressUsage)
		f.StringVar(&s.profile, "profile", "", "the cluster that has this name; \"tutti profile\" tells more")
	}
	if !v.local && !v.goesOn {
		f.BoolVar(&s.dry, "dry-run", false, "show the request, and do not send it")
	}
	if v.keys {
		f.BoolVarP(&s.quiet, "quiet", "q", false, "print keys and nothing else")
	}
	if v.flags != nil {
		v.flags(f)
	}
}

// completionTime is how long a shell waits for what may come next.
const completionTime = 2 * time.Second

func (s *session) open(ctx context.Context) error {
	environment, err := s.chosen(ctx, s.profile, s.address)
	if err != nil {
		return err
	}
	var opts []client.Option
	if s.dry {
		opts = dryRun{s}.options()
	}
	s.client, err = connect(s.address, environment, opts...)
	return err
}

// AddressUsage explains the flag that names the cluster.
const AddressUsage = "the cluster, such as http://127.0.0.1:8080; CAMUNDA_REST_ADDRESS without it"

// Connect makes a client of the cluster at an address; empty: of the one that the environment names. That also says who asks.
func Connect(address string) (*client.Client, error) { return connect(address, os.LookupEnv) }

func connect(address string, environment func(string) (string, bool), opts ...client.Option) (*client.Client, error) {
	opts = append(opts, client.WithEnvironment(environment), client.WithUserAgent("tutti"))
	if address != "" {
		opts = append(opts, client.WithAddress(address))
	}
	made, err := client.New(opts...)
	if err != nil {
		return nil, misused("%s", strings.Replace(err.Error(), "WithAddress", "--address", 1))
	}
	return made, nil
}

// done tells what was done, in a sentence, and with --json as the answer that the cluster gave.
func (s *session) done(answer any, format string, args ...any) error {
	if s.json {
		return s.print(answer)
	}
	_, err := fmt.Fprintf(s.out, format+"\n", args...)
	return err
}

// print writes a value as JSON that people can read, too.
func (s *session) print(v any) error {
	e := json.NewEncoder(s.out)
	e.SetEscapeHTML(false)
	e.SetIndent("", "  ")
	return e.Encode(v)
}

func (s *session) say(format string, args ...any) {
	fmt.Fprintln(s.aside, visible(fmt.Sprintf(format, args...)))
}

// remark says what helps somebody at a prompt. A program that wants keys has no use for it.
func (s *session) remark(format string, args ...any) {
	if !s.quiet {
		s.say(format, args...)
	}
}

// cluster is the address that is asked.
func (s *session) cluster() string { return s.client.Address() }
