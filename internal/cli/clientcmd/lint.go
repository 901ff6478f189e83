package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/internal/cli/lint"
)

func lintVerb() verb {
	var how linting
	return verb{
		use: "lint [FILE…]", short: "Say what is wrong with models, and what is seldom meant, without a cluster", local: true,
		long: `Check models as deploying them does, all problems of all files at once, with their lines, and then for what is legal and seldom
meant: ways that wait for ever, work that is done twice, errors that nobody catches. Nothing is deployed, and no cluster is asked. The status is 1 when a cluster
would refuse something, and with --strict when there is anything to say.`,
		example: "  tutti lint models/\n  tutti lint order.bpmn --strict --skip label-required\n  tutti lint --explain deadlock\n  tutti lint --rules",
		flags: func(f *pflag.FlagSet) {
			f.StringVar(&how.explain, "explain", "", "explain a rule, and check nothing")
			f.BoolVar(&how.rules, "rules", false, "list the rules, and check nothing")
			f.StringSliceVar(&how.skip, "skip", nil, "rules to leave out")
			f.BoolVar(&how.strict, "strict", false, "fail for what is seldom meant, too")
		},
		do: how.lint,
	}
}

// linting is what "tutti lint" is asked for.
type linting struct {
	explain       string
	rules, strict bool
	skip          []string
}

func (how *linting) lint(ctx context.Context, s *session, paths []string) error {
	switch {
	case how.explain != "":
		return explainRule(s, how.explain)
	case how.rules:
		return table(s, lint.Rules, "RULE SAYS", func(r lint.Rule) []any { return []any{r.Name, r.Title} })
	}
	paths = orHere(paths)
	for _, name := range how.skip {
		if lint.Named(name) == nil {
			return noRule(name)
		}
	}
	files, err := refused(ctx, paths)
	if err != nil {
		return err
	}
	found := append(lint.Find(files.models, how.skip), lint.FindInDecisions(files.decisions, how.skip)...)
	if s.json {
		err = s.print(append([]lint.Finding{}, found...))
	}
	for _, f := range found {
		if !s.json {
			fmt.Fprintln(s.out, f)
		}
	}
	switch {
	case len(found) > 0 && how.strict:
		return errors.Join(err, fmt.Errorf("%s: \"tutti lint --explain %s\" tells more", count(len(found), "warning"), found[0].Rule))
	case len(found) > 0:
		s.say("%s, and nothing that a cluster refuses: \"tutti lint --explain %s\" tells more.", count(len(found), "warning"), found[0].Rule)
	case !s.json:
		return s.done(nil, "%s, and nothing is wrong.", count(files.all, "file"))
	}
	return err
}

func explainRule(s *session, name string) error {
	rule := lint.Named(name)
	if rule == nil {
		return noRule(name)
	}
	return s.done(rule, "%s: %s.\n\n%s", rule.Name, rule.Title, rule.Why)
}

func noRule(name string) error {
	return misused("there is no rule %q: \"tutti lint --rules\" lists them", name)
}

// readable are files that a cluster takes.
type readable struct {
	all       int
	models    []*bpmn.Definitions
	decisions []*dmn.Requirements
}

// parse adds a file if it is a BPMN or DMN model.
func (r *readable) parse(file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	switch strings.ToLower(filepath.Ext(file)) {
	case ".bpmn", ".xml":
		model, err := bpmn.Parse(file, text, bpmn.Options{})
		if err != nil {
			return err
		}
		r.models = append(r.models, model)
	case ".dmn":
		model, err := dmn.Parse(file, text)
		if err != nil {
			return err
		}
		r.decisions = append(r.decisions, model)
	}
	return nil
}

// refused deploys files to a cluster in memory that nobody else sees: what that refuses, every cluster of this version refuses.
func refused(ctx context.Context, paths []string) (files readable, err error) {
	resources, err := resourcesAt(paths)
	if err != nil {
		return files, err
	}
	scratch, end, err := inMemory()
	if err != nil {
		return files, err
	}
	defer end()
	_, err = scratch.CreateDeployment(ctx, client.CreateDeploymentRequest{Resources: resources})
	var failure *client.APIError
	if errors.As(err, &failure) && errors.Is(err, client.ErrInvalid) {
		if _, problems, several := strings.Cut(failure.Problem.Detail, "\n"); several {
			return files, &told{"there is something wrong:\n" + problems, err}
		}
	}
	if err != nil {
		return files, err
	}
	files.all = len(resources)
	for _, path := range paths {
		found, err := modelsAt(path)
		if err != nil {
			return files, err
		}
		for _, file := range found {
			if err := files.parse(file); err != nil {
				return files, err
			}
		}
	}
	return files, nil
}

// inMemory opens a cluster that is gone when end is called, and a client of it.
func inMemory() (c *client.Client, end func(), err error) {
	cluster, err := tutti.Open(tutti.Options{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		return nil, nil, err
	}
	at, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, nil, errors.Join(err, cluster.Close(context.Background()))
	}
	server := &http.Server{Handler: cluster.Handler(), ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(at) }()
	c, err = client.New(client.WithoutEnvironment(), client.WithAddress("http://"+at.Addr().String()))
	return c, func() {
		_ = c.Close()
		_ = server.Close()
		_ = cluster.Close(context.Background())
	}, err
}
