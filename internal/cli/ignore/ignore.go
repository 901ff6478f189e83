// Package ignore tells which files of a folder are not to be deployed, by a file .c8ignore in it. That has a pattern a line, in the way of .gitignore:
//
//	# drafts, wherever they are
//	draft-*.bpmn
//	old/          a folder with all that is in it
//	/local.dmn    only here, not in folders below
//	tests/**/*.bpmn
//	!draft-final.bpmn   but this one
//
// The last pattern that fits counts. Nothing below a folder that is left out comes back. Folders named node_modules or target are left out
// unless a pattern says otherwise.
package ignore

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// File is the name of the file with the patterns.
const File = ".c8ignore"

// Rules are the patterns of a folder.
type Rules struct {
	folder string
	rules  []rule
}

type rule struct {
	fits    *regexp.Regexp
	folders bool // it is for folders only
	keep    bool // it takes back what an earlier one left out
}

// Read reads the rules of a folder. Without a file there are those that hold everywhere.
func Read(folder string) (*Rules, error) {
	text, err := os.ReadFile(filepath.Join(folder, File))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("reading what to leave out: %w", err)
	}
	r := &Rules{folder: folder}
	for _, line := range append([]string{"node_modules/", "target/"}, strings.Split(string(text), "\n")...) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			r.rules = append(r.rules, parse(line))
		}
	}
	return r, nil
}

// LeavesOut tells whether a file or folder is not to be deployed.
func (r *Rules) LeavesOut(path string, isFolder bool) bool {
	below, err := filepath.Rel(r.folder, path)
	if err != nil || below == "." {
		return false
	}
	below = filepath.ToSlash(below)
	out := false
	for _, rule := range r.rules {
		if (isFolder || !rule.folders) && rule.fits.MatchString(below) {
			out = !rule.keep
		}
	}
	return out
}

func parse(pattern string) rule {
	var r rule
	pattern, r.keep = strings.CutPrefix(pattern, "!")
	pattern, r.folders = strings.CutSuffix(pattern, "/")
	anchored := strings.Contains(pattern, "/")
	pattern = strings.TrimPrefix(pattern, "/")
	var b strings.Builder
	b.WriteString("^")
	if !anchored {
		b.WriteString("(.*/)?")
	}
	for pattern != "" {
		n := 1
		switch {
		case strings.HasPrefix(pattern, "**/"):
			b.WriteString("(.*/)?")
			n = 3
		case strings.HasPrefix(pattern, "**"):
			b.WriteString(".*")
			n = 2
		case pattern[0] == '*':
			b.WriteString("[^/]*")
		case pattern[0] == '?':
			b.WriteString("[^/]")
		default:
			if n = strings.IndexAny(pattern, "*?"); n < 0 {
				n = len(pattern)
			}
			b.WriteString(regexp.QuoteMeta(pattern[:n]))
		}
		pattern = pattern[n:]
	}
	r.fits = regexp.MustCompile(b.String() + "$") // of quoted text and known parts, so it always compiles
	return r
}
