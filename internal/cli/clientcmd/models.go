package clientcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/cli/ignore"
	"github.com/tutti-io/tutti/internal/cli/lint"
)

func modelCommands() []commandSpec {
	var versions listing
	var tenant string
	var follow bool
	return []commandSpec{{
		use: "deploy [FILE…]", short: "Deploy processes, decisions and forms",
		long: `Deploy files, or all .bpmn, .dmn, .form and .rpa files in directories (default: the current
directory). The deployment is atomic: if one file is rejected, none is deployed. Unchanged files
keep their version. A .c8ignore file, in .gitignore syntax, excludes paths.`,
		example: "  tutti deploy order.bpmn discount.dmn\n  tutti deploy models/ --watch",
		flags: func(f *pflag.FlagSet) {
			f.StringVar(&tenant, "tenant", "", "tenant ID")
			f.BoolVar(&follow, "watch", false, "redeploy whenever a file changes")
		},
		run: func(ctx context.Context, s *session, args []string) error {
			if follow {
				return watchAndDeploy(ctx, s, orCurrentDir(args), tenant)
			}
			return deploy(ctx, s, orCurrentDir(args), tenant)
		},
	}, {
		use: "watch [FILE…]", short: "Redeploy models whenever a file changes", noDryRun: true,
		long: `Deploy files or directories (default: the current directory), and redeploy whenever a model
changes. Equivalent to "tutti deploy --watch".`,
		flags: func(f *pflag.FlagSet) { f.StringVar(&tenant, "tenant", "", "tenant ID") },
		run: func(ctx context.Context, s *session, args []string) error {
			return watchAndDeploy(ctx, s, orCurrentDir(args), tenant)
		},
	}, {
		use:        "processes [PROCESS]",
		short:      "List deployed processes",
		printsKeys: true,
		args:       cobra.MaximumNArgs(1),
		suggest:    suggestProcessIDs,
		flags:      func(f *pflag.FlagSet) { versions.flags(f, "include older versions") },
		run: func(ctx context.Context, s *session, args []string) error {
			filter := client.ProcessDefinitionFilter{}
			if !versions.all {
				filter.IsLatestVersion = client.Some(true)
			}
			if len(args) == 1 {
				filter.ProcessDefinitionID = client.Eq(args[0])
			}
			found := s.client.AllProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{
				Filter: filter,
				Sort: []client.Sort[client.ProcessDefinitionSortField]{
					client.Asc(client.ProcessDefinitionSortByProcessDefinitionID), client.Desc(client.ProcessDefinitionSortByVersion)},
			})
			found = requireProcess(ctx, s, cmp.Or(args...), found)
			return list(s, versions, `No processes. Deploy one with "tutti deploy".`, found, "KEY PROCESS VERSION NAME FILE",
				func(p client.ProcessDefinitionResult) []any {
					return []any{p.ProcessDefinitionKey, p.ProcessDefinitionID, p.Version, p.Name, p.ResourceName}
				})
		},
	}}
}

// orCurrentDir returns paths, or "." if there are none.
func orCurrentDir(paths []string) []string {
	if len(paths) == 0 {
		return []string{"."}
	}
	return paths
}

// suggestProcessIDs returns deployed process IDs as shell completions for the first argument.
func suggestProcessIDs(ctx context.Context, s *session, args []string) (ids []string) {
	if len(args) > 0 {
		return nil
	}
	query := client.ProcessDefinitionSearchQuery{
		Filter: client.ProcessDefinitionFilter{IsLatestVersion: client.Some(true)},
		Page:   client.Limit(200),
	}
	found, err := s.client.SearchProcessDefinitions(ctx, query)
	if err != nil {
		return nil
	}
	for _, p := range found.Items {
		ids = append(ids, p.ProcessDefinitionID)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

func deploy(ctx context.Context, s *session, paths []string, tenant string) error {
	resources, err := findResources(paths)
	if err != nil {
		return err
	}
	response, err := s.client.CreateDeployment(ctx, client.CreateDeploymentRequest{TenantID: tenant, Resources: resources})
	if err != nil {
		return err
	}
	if files, err := parseModels(paths); err == nil { // the deployment has succeeded in any case
		for _, warning := range lint.DeploymentWarnings(files.models, files.decisions) {
			s.hintf("Warning: %s", warning)
		}
	}
	if s.json {
		return s.printJSON(response)
	}
	var rows [][]any
	for _, d := range response.Deployments {
		switch {
		case d.ProcessDefinition != nil:
			rows = append(rows, []any{"process", d.ProcessDefinition.ProcessDefinitionID,
				d.ProcessDefinition.ProcessDefinitionVersion, d.ProcessDefinition.ResourceName})
		case d.DecisionDefinition != nil:
			rows = append(rows, []any{"decision", d.DecisionDefinition.DecisionDefinitionID, d.DecisionDefinition.Version, ""})
		case d.Form != nil:
			rows = append(rows, []any{"form", d.Form.FormID, d.Form.Version, d.Form.ResourceName})
		case d.Resource != nil:
			rows = append(rows, []any{"file", d.Resource.ResourceID, d.Resource.Version, d.Resource.ResourceName})
		}
	}
	return printTable(s, rows, "DEPLOYED ID VERSION FILE", func(cells []any) []any { return cells })
}

// findResources returns the deployable files under all paths.
func findResources(paths []string) (resources []client.File, err error) {
	for _, path := range paths {
		files, err := findModels(path)
		if err != nil {
			return nil, &usageError{err}
		}
		for _, file := range files {
			resources = append(resources, client.FileAt(file))
		}
	}
	return resources, nil
}

var modelExtensions = []string{".bpmn", ".dmn", ".form", ".rpa"}

func isModel(file string) bool { return slices.Contains(modelExtensions, filepath.Ext(file)) }

// findModels returns path itself if it is a file, or all models under it if it is a directory.
func findModels(path string) ([]string, error) {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("%s: no such file or directory", path)
	case err != nil || !info.IsDir():
		return []string{path}, err
	}
	files, err := findFiles(path, isModel)
	if err == nil && len(files) == 0 {
		err = fmt.Errorf("no models found in %s: expected files ending in %s", path, strings.Join(modelExtensions, ", "))
	}
	return files, err
}

// findFiles returns the matching files under dir. It skips hidden files, paths excluded by .c8ignore, and special
// files, because reading a pipe could block forever.
func findFiles(dir string, matches func(file string) bool) (files []string, err error) {
	rules, err := ignore.Read(dir)
	if err != nil {
		return nil, err
	}
	return files, filepath.WalkDir(dir, func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case file == dir:
		case entry.IsDir() && (strings.HasPrefix(entry.Name(), ".") || rules.Excludes(file, true)):
			return filepath.SkipDir
		case !entry.IsDir() && !strings.HasPrefix(entry.Name(), ".") && !rules.Excludes(file, false) && isFile(file) &&
			matches(file):
			files = append(files, file)
		}
		return nil
	})
}

// isFile reports whether path is a regular file. A broken symlink counts as one, so that opening it reports the error.
func isFile(path string) bool {
	info, err := os.Stat(path)
	return err != nil || info.Mode().IsRegular()
}
