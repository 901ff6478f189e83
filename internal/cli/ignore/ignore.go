// Package ignore reads .c8ignore files, which exclude paths from deployments and use .gitignore syntax.
// Directories named node_modules or target are excluded unless a pattern includes them again.
package ignore

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/git-pkgs/gitignore"
)

// File is the name of the ignore file.
const File = ".c8ignore"

// Rules holds the ignore patterns of a directory.
type Rules struct {
	dir     string
	matcher *gitignore.Matcher
}

// Read returns the default patterns plus those in dir's ignore file, if it exists. An invalid pattern is an error.
func Read(dir string) (*Rules, error) {
	path := filepath.Join(dir, File)
	patterns, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("reading the ignore file: %w", err)
	}
	matcher := gitignore.New("")
	matcher.AddPatterns([]byte("node_modules/\ntarget/\n"), "")
	matcher.AddPatternsWithSource(patterns, "", path)
	if errs := matcher.Errors(); len(errs) > 0 {
		return nil, errs[0]
	}
	return &Rules{dir: dir, matcher: matcher}, nil
}

// Excludes reports whether a path inside the directory is ignored.
func (r *Rules) Excludes(path string, isDir bool) bool {
	relative, err := filepath.Rel(r.dir, path)
	return err == nil && relative != "." && r.matcher.MatchPath(filepath.ToSlash(relative), isDir)
}
