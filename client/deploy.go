package client

import (
	"context"
	"fmt"
	"io/fs"
	"path"
	"slices"
)

// resourceExtensions lists the file types that DeployFS deploys by default.
var resourceExtensions = []string{".bpmn", ".dmn", ".form", ".rpa"}

// DeployFiles deploys files atomically. API errors have the type [*CreateDeploymentError].
func (c *Client) DeployFiles(ctx context.Context, paths ...string) (*DeploymentResult, error) {
	form := CreateDeploymentRequest{}
	for _, p := range paths {
		form.Resources = append(form.Resources, FileAt(p))
	}
	return c.CreateDeployment(ctx, form)
}

// DeployFS atomically deploys the files of fsys that match any of the [path.Match] patterns. Without patterns it
// deploys all .bpmn, .dmn, .form and .rpa files recursively. API errors have the type [*CreateDeploymentError].
func (c *Client) DeployFS(ctx context.Context, fsys fs.FS, patterns ...string) (*DeploymentResult, error) {
	names, err := resourcesIn(fsys, patterns)
	if err != nil {
		return nil, &RequestError{Operation: opCreateDeployment.id, Err: err, phrase: opCreateDeployment.phrase}
	}
	form := CreateDeploymentRequest{}
	for _, name := range names {
		form.Resources = append(form.Resources, FileIn(fsys, name))
	}
	return c.CreateDeployment(ctx, form)
}

func resourcesIn(fsys fs.FS, patterns []string) ([]string, error) {
	var names []string
	for _, pattern := range patterns {
		found, err := fs.Glob(fsys, pattern)
		if err != nil {
			return nil, fmt.Errorf("the pattern %q: %w", pattern, err)
		}
		if len(found) == 0 {
			return nil, fmt.Errorf("expected files that match %q, found none", pattern)
		}
		names = append(names, found...)
	}
	if len(patterns) == 0 {
		err := fs.WalkDir(fsys, ".", func(name string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() && slices.Contains(resourceExtensions, path.Ext(name)) {
				names = append(names, name)
			}
			return err
		})
		if err != nil {
			return nil, err
		}
		if len(names) == 0 {
			return nil, fmt.Errorf("expected files that end in %v, found none", resourceExtensions)
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}
