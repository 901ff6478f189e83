package clientcmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/internal/cli/lint"
	"github.com/tutti-io/tutti/internal/engine/deployment"
)

func lintCommand() commandSpec {
	var opts lintOptions
	return commandSpec{
		use: "lint [FILE…]", short: "Check models for errors and warnings", offline: true,
		long: `Validate models as a deployment would, then warn about likely mistakes such as deadlocks,
unjoined parallel branches and uncaught errors. No server is needed.

The exit status is 1 if there are errors, or with --strict if there are warnings.`,
		example: "  tutti lint models/\n  tutti lint order.bpmn --strict --skip label-required\n  tutti lint --explain " +
			"deadlock\n  tutti lint --rules",
		flags: func(f *pflag.FlagSet) {
			f.StringVar(&opts.explain, "explain", "", "explain a rule and exit")
			f.BoolVar(&opts.rules, "rules", false, "list the rules and exit")
			f.StringSliceVar(&opts.skip, "skip", nil, "rules to skip")
			f.BoolVar(&opts.strict, "strict", false, "treat warnings as errors")
		},
		run: opts.lint,
	}
}

// lintOptions holds the flags of "tutti lint".
type lintOptions struct {
	explain       string
	rules, strict bool
	skip          []string
}

func (opts *lintOptions) lint(ctx context.Context, s *session, paths []string) error {
	switch {
	case opts.explain != "":
		return explainRule(s, opts.explain)
	case opts.rules && s.json:
		return s.printJSON(lint.Rules)
	case opts.rules:
		return printTable(s, lint.Rules, "RULE DESCRIPTION", func(r lint.Rule) []any { return []any{r.Name, r.Title} })
	}
	paths = orCurrentDir(paths)
	for _, name := range opts.skip {
		if lint.RuleByName(name) == nil {
			return unknownRuleError(name)
		}
	}
	files, err := parseModels(paths)
	if err != nil {
		return err
	}
	found := files.errors
	if len(found) == 0 {
		if err := validateDeployment(ctx, paths); err != nil {
			return err
		}
		found = slices.Concat(lint.Find(files.models, opts.skip), lint.FindInDecisions(files.decisions, opts.skip),
			lint.FindMissingReferences(files.models, files.decisions, files.formIDs, opts.skip))
	}
	if s.json {
		err = s.printJSON(append([]lint.Finding{}, found...))
	}
	for _, f := range found {
		if !s.json {
			fmt.Fprintln(s.out, f)
		}
	}
	switch {
	case len(files.errors) > 0:
		return errors.Join(err, errors.New("validation failed"))
	case len(found) > 0 && opts.strict:
		return errors.Join(err, fmt.Errorf(`%s: see "tutti lint --explain %s"`,
			countOf(len(found), "warning"), found[0].Rule))
	case len(found) > 0:
		s.logf(`%s, no errors. See "tutti lint --explain %s".`, countOf(len(found), "warning"), found[0].Rule)
	case !s.json:
		return s.printOutcome(nil, "%s checked, no problems found.", countOf(files.fileCount, "file"))
	}
	return err
}

func explainRule(s *session, name string) error {
	rule := lint.RuleByName(name)
	if rule == nil {
		return unknownRuleError(name)
	}
	return s.printOutcome(rule, "%s: %s.\n\n%s", rule.Name, rule.Title, rule.Description)
}

func unknownRuleError(name string) error {
	return usageErrorf(`unknown rule %q: see "tutti lint --rules"`, name)
}

// lintInput holds the parsed models and the errors of the invalid ones.
type lintInput struct {
	fileCount int
	models    []*bpmn.Definitions
	decisions []*dmn.Requirements
	formIDs   []string
	errors    []lint.Finding
}

// parse adds a file if it is a BPMN model, a DMN model or a form.
func (r *lintInput) parse(file string) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	switch deployment.Extension(file, text) {
	case ".bpmn":
		model, err := bpmn.Parse(file, text, bpmn.Options{})
		if err != nil {
			return err
		}
		r.models = append(r.models, model)
	case ".form":
		var form struct{ ID string }
		if json.Unmarshal(text, &form) == nil { // validateDeployment reports invalid forms
			r.formIDs = append(r.formIDs, form.ID)
		}
	case ".dmn":
		model, err := dmn.Parse(file, text)
		if err != nil {
			return err
		}
		r.decisions = append(r.decisions, model)
	}
	return nil
}

// parseModels parses all models below paths and collects their errors.
func parseModels(paths []string) (files lintInput, err error) {
	for _, path := range paths {
		found, err := findModels(path)
		if err != nil {
			return files, &usageError{err}
		}
		for _, file := range found {
			files.fileCount++
			var invalid *bpmn.InvalidError // also the error type of package dmn
			if err := files.parse(file); errors.As(err, &invalid) {
				files.errors = append(files.errors, lint.ErrorFindings(invalid)...)
			} else if err != nil {
				return files, err
			}
		}
	}
	return files, nil
}

// validateDeployment deploys the files to a temporary cluster, which finds invalid forms and conflicts between files.
func validateDeployment(ctx context.Context, paths []string) error {
	resources, err := findResources(paths)
	if err != nil {
		return err
	}
	scratch, cleanup, err := startScratchCluster()
	if err != nil {
		return err
	}
	defer cleanup()
	_, err = scratch.CreateDeployment(ctx, client.CreateDeploymentRequest{Resources: resources})
	var failure *client.APIError
	if errors.As(err, &failure) && errors.Is(err, client.ErrInvalid) {
		if _, problems, several := strings.Cut(failure.Problem.Detail, "\n"); several {
			return &displayError{"validation failed:\n" + problems, err}
		}
	}
	return err
}

// startScratchCluster starts an in-memory cluster and returns a client and a function that shuts both down.
func startScratchCluster() (c *client.Client, cleanup func(), err error) {
	cluster, err := tutti.Open(tutti.Options{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		return nil, nil, err
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, nil, errors.Join(err, cluster.Close(context.Background()))
	}
	server := &http.Server{Handler: cluster.Handler(), ReadHeaderTimeout: time.Minute}
	go func() { _ = server.Serve(listener) }()
	c, err = client.New(client.WithoutEnvironment(), client.WithAddress("http://"+listener.Addr().String()))
	return c, func() {
		_ = c.Close()
		_ = server.Close()
		_ = cluster.Close(context.Background())
	}, err
}
