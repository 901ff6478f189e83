package clientcmd

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"
)

// watchInterval is the polling interval for file changes.
const watchInterval = 200 * time.Millisecond

// watchAndDeploy deploys the files now and after each change, until ctx is done.
func watchAndDeploy(ctx context.Context, s *session, paths []string, tenant string) error {
	if _, err := findResources(paths); err != nil {
		return err
	}
	return watchFiles(ctx, s, paths, isModel, func() error { return s.explain(deploy(ctx, s, paths, tenant)) })
}

// watchFiles calls do now and whenever a matching file changes, until ctx is done. It prints errors and continues.
func watchFiles(
	ctx context.Context, s *session, paths []string, matches func(file string) bool, do func() error,
) error {
	for seen := ""; ; {
		if found, err := fingerprint(paths, matches); err == nil && found != seen {
			seen = found
			switch err := do(); {
			case ctx.Err() != nil:
				return nil
			case err != nil:
				s.logf("%v", err)
			}
			s.logf("Watching for changes. Press Ctrl-C to stop.")
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(watchInterval):
		}
	}
}

// fingerprint returns a string that changes when a matching file is added, modified or removed.
func fingerprint(paths []string, matches func(file string) bool) (string, error) {
	var b strings.Builder
	for _, path := range paths {
		files := []string{path}
		if info, err := os.Stat(path); err != nil {
			return "", err
		} else if info.IsDir() {
			if files, err = findFiles(path, matches); err != nil {
				return "", err
			}
		}
		for _, file := range files {
			info, err := os.Stat(file)
			if err != nil {
				return "", err
			}
			fmt.Fprintln(&b, file, info.Size(), info.ModTime().UnixNano())
		}
	}
	return b.String(), nil
}
