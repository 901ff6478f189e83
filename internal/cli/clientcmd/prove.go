package clientcmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/internal/cli/testcase"
	"github.com/tutti-io/tutti/tuttitest"
)

// proving is what "tutti test" is asked for.
type proving struct {
	models   []string
	run      string
	junit    string
	coverage bool
	watch    bool
}

func testVerb() verb {
	var how proving
	return verb{
		use: "test [FILE…]", short: "Run process tests from files, without a cluster", local: true,
		long: `Run the tests in files, or in all files of folders that end in .test.yaml, and the JSON test cases of Camunda Process Test. Each test has a
cluster of its own in memory, with the models that lie beside its file, answers in the place of workers, and a clock that it moves, so that days take
milliseconds. The status is 1 when a test fails.

  workers: {check-stock: {complete: {inStock: true}}, ship-order: complete}
  tests:
    - name: An order that is in stock
      steps:
        - start: order
          variables: {orderId: A-1}
        - expect: {state: completed, path: [check-stock, ship-order]}

docs/process-tests.md lists all that a test can say.`,
		example: "  tutti test\n  tutti test order.test.yaml --run 'in stock'\n  tutti test src/test/resources --models src/main/resources --junit report.xml",
		flags: func(f *pflag.FlagSet) {
			f.StringSliceVar(&how.models, "models", nil, "the models, files or folders, where they do not lie beside the tests")
			f.StringVar(&how.run, "run", "", "only tests whose names match this regular expression")
			f.StringVar(&how.junit, "junit", "", "write a report for build servers into this file")
			f.BoolVar(&how.coverage, "coverage", false, "tell which elements and sequence flows no test reached")
			f.BoolVar(&how.watch, "watch", false, "go on, and test anew whenever a file changes")
		},
		do: func(ctx context.Context, s *session, paths []string) error {
			paths = orHere(paths)
			if !how.watch {
				return how.prove(ctx, s, paths)
			}
			return onSave(ctx, s, append(folders(paths), how.models...), proves, func() error { return how.prove(ctx, s, paths) })
		},
	}
}

func (how proving) prove(ctx context.Context, s *session, paths []string) error {
	name, err := regexp.Compile(how.run)
	if err != nil {
		return misused("expected a regular expression in --run: %v", err)
	}
	files, err := testsAt(paths)
	if err != nil {
		return err
	}
	if how.coverage {
		tuttitest.EnableCoverage()
	}
	results, failed, began := []testcase.Result{}, 0, time.Now()
	for _, f := range files {
		models, err := how.modelsOf(f)
		if err != nil {
			return err
		}
		if !s.json {
			fmt.Fprintln(s.out, f.Path)
		}
		err = testcase.Run(ctx, f, models, name.MatchString, func(r testcase.Result) {
			results = append(results, r)
			if len(r.Failures) > 0 {
				failed++
			}
			s.tell(r)
		})
		if err != nil {
			return err
		}
	}
	if err := how.report(s, results); err != nil {
		return err
	}
	switch {
	case len(results) == 0:
		return misused("no test has a name that matches %q", how.run)
	case failed > 0:
		return fmt.Errorf("%d of %s failed", failed, count(len(results), "test"))
	case !s.json:
		fmt.Fprintf(s.out, "%s passed in %s.\n", count(len(results), "test"), time.Since(began).Round(time.Millisecond))
	}
	return nil
}

// tell prints a result when it is there.
func (s *session) tell(r testcase.Result) {
	if s.json {
		return
	}
	if len(r.Failures) == 0 {
		fmt.Fprintf(s.out, "  ok      %s\n", r.Name)
		return
	}
	fmt.Fprintf(s.out, "  FAILED  %s\n    %s\n", r.Name, strings.ReplaceAll(strings.TrimSpace(r.Text()), "\n", "\n    "))
}

func (how proving) report(s *session, results []testcase.Result) error {
	if how.coverage && !s.json {
		for _, p := range tuttitest.Coverage() {
			fmt.Fprintln(s.out, p)
		}
	}
	if how.junit != "" {
		var b bytes.Buffer
		if err := testcase.WriteJUnit(&b, results); err != nil {
			return err
		}
		if err := os.WriteFile(how.junit, b.Bytes(), 0o644); err != nil {
			return err
		}
	}
	if s.json {
		return s.print(results)
	}
	return nil
}

// modelsOf are the models that a file's tests need: those that the command names, or the file, or the ones beside it.
func (how proving) modelsOf(f *testcase.File) (models []string, err error) {
	paths := how.models
	if len(paths) == 0 {
		for _, path := range f.Models {
			paths = append(paths, filepath.Join(filepath.Dir(f.Path), path))
		}
	}
	if len(paths) == 0 {
		paths = []string{filepath.Dir(f.Path)}
	}
	for _, path := range paths {
		found, err := modelsAt(path)
		if err != nil {
			return nil, &usageError{fmt.Errorf("%s: %w; --models says where they are", f.Path, err)}
		}
		models = append(models, found...)
	}
	return models, nil
}

// testsAt reads the files with tests at all of the paths. The error tells what is wrong in any of them.
func testsAt(paths []string) (files []*testcase.File, err error) {
	var problems []error
	for _, path := range paths {
		found := []string{path}
		if info, err := os.Stat(path); err != nil {
			return nil, misused("expected a file with tests or a folder, found no %s", path)
		} else if info.IsDir() {
			if found, err = filesIn(path, holdsTests); err != nil {
				return nil, err
			}
		}
		for _, path := range found {
			f, err := testcase.Read(path)
			if err != nil {
				problems = append(problems, err)
				continue
			}
			files = append(files, f)
		}
	}
	if len(files)+len(problems) == 0 {
		return nil, misused("expected tests in %s, files that end in .test.yaml, found none: \"tutti init\" makes one to begin with", strings.Join(paths, ", "))
	}
	return files, errors.Join(problems...)
}

// folders are those of files, as their models are there, too.
func folders(paths []string) (list []string) {
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil && !info.IsDir() {
			path = filepath.Dir(path)
		}
		list = append(list, path)
	}
	return list
}

// proves tells whether a change to a file can change what tests say.
func proves(file string) bool { return isModel(file) || holdsTests(file) }

// holdsTests looks for tests among the files of a folder.
func holdsTests(file string) bool {
	switch filepath.Ext(file) {
	case ".yaml", ".yml":
		return strings.HasSuffix(strings.TrimSuffix(file, filepath.Ext(file)), ".test")
	case ".json":
		text, err := os.ReadFile(file)
		return err == nil && testcase.Holds(text)
	}
	return false
}
