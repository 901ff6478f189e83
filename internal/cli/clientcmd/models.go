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
)

func modelVerbs() []verb {
	var versions listing
	var tenant string
	var follow bool
	return []verb{{
		use: "deploy [FILE…]", short: "Deploy models: processes, decisions and forms, all or none of them",
		long: `Deploy files, and of folders every .bpmn, .dmn, .form and .rpa file in them; without a name, of the folder where you are. They
are deployed together: when one is refused, so are all. A file that has not changed keeps its version. What a file .c8ignore in a folder names, in
the way of .gitignore, is left out.`,
		example: "  tutti deploy order.bpmn discount.dmn\n  tutti deploy models/ --watch",
		flags: func(f *pflag.FlagSet) {
			f.StringVar(&tenant, "tenant", "", "the tenant it is for")
			f.BoolVar(&follow, "watch", false, "go on, and deploy anew whenever a file changes")
		},
		do: func(ctx context.Context, s *session, args []string) error {
			if follow {
				return watch(ctx, s, orHere(args), tenant)
			}
			return deploy(ctx, s, orHere(args), tenant)
		},
	}, {
		use: "watch [FILE…]", short: "Deploy models, and anew whenever one changes", goesOn: true,
		long: `Deploy files, or all models in folders, and deploy them anew whenever one of them changes: "tutti deploy --watch" in a word. Without
a name it is the folder where you are.`,
		flags: func(f *pflag.FlagSet) { f.StringVar(&tenant, "tenant", "", "the tenant it is for") },
		do: func(ctx context.Context, s *session, args []string) error {
			return watch(ctx, s, orHere(args), tenant)
		},
	}, {
		use: "processes [PROCESS]", short: "List the processes that are deployed", keys: true, args: cobra.MaximumNArgs(1), complete: processIDs,
		flags: func(f *pflag.FlagSet) { versions.flags(f, "every version, not only the latest of each") },
		do: func(ctx context.Context, s *session, args []string) error {
			filter := client.ProcessDefinitionFilter{}
			if !versions.all {
				filter.IsLatestVersion = client.Some(true)
			}
			if len(args) == 1 {
				filter.ProcessDefinitionID = client.Eq(args[0])
			}
			found := s.client.AllProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{Filter: filter, Sort: []client.Sort[client.ProcessDefinitionSortField]{
				client.Asc(client.ProcessDefinitionSortByProcessDefinitionID), client.Desc(client.ProcessDefinitionSortByVersion)}})
			found = requireProcess(ctx, s, cmp.Or(args...), found)
			return list(s, versions, `No processes: "tutti deploy" brings some.`, found, "KEY PROCESS VERSION NAME FILE", func(p client.ProcessDefinitionResult) []any {
				return []any{p.ProcessDefinitionKey, p.ProcessDefinitionID, p.Version, p.Name, p.ResourceName}
			})
		},
	}}
}

// orHere is the folder where one is, where no other is named.
func orHere(paths []string) []string {
	if len(paths) == 0 {
		return []string{"."}
	}
	return paths
}

// processIDs completes the id of a process as the first argument.
func processIDs(ctx context.Context, s *session, args []string) (ids []string) {
	if len(args) > 0 {
		return nil
	}
	query := client.ProcessDefinitionSearchQuery{Filter: client.ProcessDefinitionFilter{IsLatestVersion: client.Some(true)}, Page: client.Limit(200)}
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
	resources, err := resourcesAt(paths)
	if err != nil {
		return err
	}
	answer, err := s.client.CreateDeployment(ctx, client.CreateDeploymentRequest{TenantID: tenant, Resources: resources})
	if err != nil {
		return err
	}
	if s.json {
		return s.print(answer)
	}
	var things [][]any
	for _, d := range answer.Deployments {
		switch {
		case d.ProcessDefinition != nil:
			things = append(things, []any{"process", d.ProcessDefinition.ProcessDefinitionID, d.ProcessDefinition.ProcessDefinitionVersion, d.ProcessDefinition.ResourceName})
		case d.DecisionDefinition != nil:
			things = append(things, []any{"decision", d.DecisionDefinition.DecisionDefinitionID, d.DecisionDefinition.Version, ""})
		case d.Form != nil:
			things = append(things, []any{"form", d.Form.FormID, d.Form.Version, d.Form.ResourceName})
		case d.Resource != nil:
			things = append(things, []any{"file", d.Resource.ResourceID, d.Resource.Version, d.Resource.ResourceName})
		}
	}
	return table(s, things, "DEPLOYED ID VERSION FILE", func(cells []any) []any { return cells })
}

// resourcesAt are the models at all of the paths.
func resourcesAt(paths []string) (resources []client.File, err error) {
	for _, path := range paths {
		files, err := modelsAt(path)
		if err != nil {
			return nil, &usageError{err}
		}
		for _, file := range files {
			resources = append(resources, client.FileAt(file))
		}
	}
	return resources, nil
}

var deployable = []string{".bpmn", ".dmn", ".form", ".rpa"}

func isModel(file string) bool { return slices.Contains(deployable, filepath.Ext(file)) }

// modelsAt is a file, or all models in a folder and those below it.
func modelsAt(path string) ([]string, error) {
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, fmt.Errorf("expected a model or a folder, found no %s", path)
	case err != nil || !info.IsDir():
		return []string{path}, err
	}
	files, err := filesIn(path, isModel)
	if err == nil && len(files) == 0 {
		err = fmt.Errorf("expected models in %s, files that end in %s, found none", path, strings.Join(deployable, ", "))
	}
	return files, err
}

// filesIn are the files of a folder and those below it that fit. What has a name that begins with a dot is left out, as editors and file systems put things there that
// only look like models, and so is what the folder's own .c8ignore says, and what is no file: reading a pipe would never end.
func filesIn(folder string, fits func(file string) bool) (files []string, err error) {
	rules, err := ignore.Read(folder)
	if err != nil {
		return nil, err
	}
	return files, filepath.WalkDir(folder, func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case file == folder:
		case entry.IsDir() && (strings.HasPrefix(entry.Name(), ".") || rules.LeavesOut(file, true)):
			return filepath.SkipDir
		case !entry.IsDir() && !strings.HasPrefix(entry.Name(), ".") && !rules.LeavesOut(file, false) && isFile(file) && fits(file):
			files = append(files, file)
		}
		return nil
	})
}

// isFile tells a file from pipes and devices. A link that leads nowhere is one: whoever opens it says what is wrong.
func isFile(path string) bool {
	info, err := os.Stat(path)
	return err != nil || info.Mode().IsRegular()
}
