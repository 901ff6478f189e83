package clientcmd

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"
)

// glance is how often watched files are looked at.
const glance = 200 * time.Millisecond

// watch deploys files now and whenever one of them has changed, until it is interrupted. A model that is refused is told, and the next
// change is another try.
func watch(ctx context.Context, s *session, paths []string, tenant string) error {
	if _, err := resourcesAt(paths); err != nil {
		return err
	}
	return onSave(ctx, s, paths, isModel, func() error { return s.explain(deploy(ctx, s, paths, tenant)) })
}

// onSave does something now and whenever a file that fits has changed, until it is interrupted. What goes wrong is told, and it goes on.
func onSave(ctx context.Context, s *session, paths []string, fits func(file string) bool, do func() error) error {
	for seen := ""; ; {
		if found, err := stamp(paths, fits); err == nil && found != seen {
			seen = found
			switch err := do(); {
			case ctx.Err() != nil:
				return nil
			case err != nil:
				s.say("%v", err)
			}
			s.say("Watching; Ctrl-C ends it.")
		}
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(glance):
		}
	}
}

// stamp is another text when a file has changed, came or went.
func stamp(paths []string, fits func(file string) bool) (string, error) {
	var b strings.Builder
	for _, path := range paths {
		files := []string{path}
		if info, err := os.Stat(path); err != nil {
			return "", err
		} else if info.IsDir() {
			if files, err = filesIn(path, fits); err != nil {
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
