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

// testOptions holds the flags of "tutti test".
type testOptions struct {
	models   []string
	run      string
	junit    string
	coverage bool
	watch    bool
}

func testCommand() commandSpec {
	var opts testOptions
	return commandSpec{
		use: "test [FILE…]", short: "Run process tests", offline: true,
		long: `Run process tests from .test.yaml files or Camunda Process Test JSON files. Directories are
searched recursively. Each test gets an in-memory cluster with the models next to its file,
mock workers and a controllable clock. The exit status is 1 if a test fails.

  workers: {check-stock: {complete: {inStock: true}}, ship-order: complete}
  tests:
    - name: An order that is in stock
      steps:
        - start: order
          variables: {orderId: A-1}
        - expect: {state: completed, path: [check-stock, ship-order]}

See "Process tests" in the documentation for the file format.`,
		example: "  tutti test\n  tutti test order.test.yaml --run 'in stock'\n  tutti test src/test/resources --models " +
			"src/main/resources --junit report.xml",
		flags: func(f *pflag.FlagSet) {
			f.StringSliceVar(&opts.models, "models", nil, "model files or directories (default: the test file's directory)")
			f.StringVar(&opts.run, "run", "", "run only tests whose names match this regular expression")
			f.StringVar(&opts.junit, "junit", "", "write a JUnit XML report to this file")
			f.BoolVar(&opts.coverage, "coverage", false, "report elements and sequence flows that no test reached")
			f.BoolVar(&opts.watch, "watch", false, "rerun whenever a file changes")
		},
		run: func(ctx context.Context, s *session, paths []string) error {
			paths = orCurrentDir(paths)
			if !opts.watch {
				return opts.runTests(ctx, s, paths)
			}
			return watchFiles(ctx, s, append(containingDirs(paths), opts.models...), affectsTests, func() error {
				return opts.runTests(ctx, s, paths)
			})
		},
	}
}

func (opts testOptions) runTests(ctx context.Context, s *session, paths []string) error {
	name, err := regexp.Compile(opts.run)
	if err != nil {
		return usageErrorf("expected a regular expression in --run: %v", err)
	}
	files, err := readTestFiles(paths)
	if err != nil {
		return err
	}
	if opts.coverage {
		tuttitest.EnableCoverage()
	}
	results, failed, startedAt := []testcase.Result{}, 0, time.Now()
	for _, f := range files {
		models, err := opts.modelsFor(f)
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
			s.printTestResult(r)
		})
		if err != nil {
			return err
		}
	}
	if err := opts.writeReports(s, results); err != nil {
		return err
	}
	switch {
	case len(results) == 0:
		return usageErrorf("no test name matches %q", opts.run)
	case failed > 0:
		return fmt.Errorf("%d of %s failed", failed, countOf(len(results), "test"))
	case !s.json:
		fmt.Fprintf(s.out, "%s passed in %s.\n", countOf(len(results), "test"), time.Since(startedAt).Round(time.Millisecond))
	}
	return nil
}

func (s *session) printTestResult(r testcase.Result) {
	if s.json {
		return
	}
	if len(r.Failures) == 0 {
		fmt.Fprintf(s.out, "  ok      %s\n", r.Name)
		return
	}
	fmt.Fprintf(s.out, "  FAILED  %s\n    %s\n", r.Name, strings.ReplaceAll(strings.TrimSpace(r.Text()), "\n", "\n    "))
}

// writeReports writes the coverage, JUnit and JSON reports that were requested.
func (opts testOptions) writeReports(s *session, results []testcase.Result) error {
	if opts.coverage && !s.json {
		for _, p := range tuttitest.Coverage() {
			fmt.Fprintln(s.out, p)
		}
	}
	if opts.junit != "" {
		var b bytes.Buffer
		if err := testcase.WriteJUnit(&b, results); err != nil {
			return err
		}
		if err := os.WriteFile(opts.junit, b.Bytes(), 0o644); err != nil {
			return err
		}
	}
	if s.json {
		return s.printJSON(results)
	}
	return nil
}

// modelsFor returns the models to deploy for f: those in --models, else those that f lists, else those in f's
// directory.
func (opts testOptions) modelsFor(f *testcase.File) (models []string, err error) {
	paths := opts.models
	if len(paths) == 0 {
		for _, path := range f.Models {
			paths = append(paths, filepath.Join(filepath.Dir(f.Path), path))
		}
	}
	if len(paths) == 0 {
		paths = []string{filepath.Dir(f.Path)}
	}
	for _, path := range paths {
		found, err := findModels(path)
		if err != nil {
			return nil, &usageError{fmt.Errorf("%s: %w; set their location with --models", f.Path, err)}
		}
		models = append(models, found...)
	}
	return models, nil
}

// readTestFiles parses all test files under paths and joins their errors.
func readTestFiles(paths []string) (files []*testcase.File, err error) {
	var problems []error
	for _, path := range paths {
		found := []string{path}
		if info, err := os.Stat(path); err != nil {
			return nil, usageErrorf("%s: no such file or directory", path)
		} else if info.IsDir() {
			if found, err = findFiles(path, isTestFile); err != nil {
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
		return nil, usageErrorf(`no .test.yaml files found in %s: create an example with "tutti init"`,
			strings.Join(paths, ", "))
	}
	return files, errors.Join(problems...)
}

// containingDirs replaces each file in paths with its directory.
func containingDirs(paths []string) (list []string) {
	for _, path := range paths {
		if info, err := os.Stat(path); err == nil && !info.IsDir() {
			path = filepath.Dir(path)
		}
		list = append(list, path)
	}
	return list
}

// affectsTests reports whether a change to file should rerun the tests.
func affectsTests(file string) bool { return isModel(file) || isTestFile(file) }

// isTestFile reports whether file is a YAML test file or a JSON file with test cases.
func isTestFile(file string) bool {
	switch filepath.Ext(file) {
	case ".yaml", ".yml":
		return strings.HasSuffix(strings.TrimSuffix(file, filepath.Ext(file)), ".test")
	case ".json":
		text, err := os.ReadFile(file)
		return err == nil && testcase.HasTestCases(text)
	}
	return false
}
