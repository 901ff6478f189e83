package docsite

import (
	"fmt"
	"io/fs"
	"regexp"
	"strings"
)

// contents is the table of contents, as docs/README.md has it: a heading of the second level begins a section, and each item of a list that
// begins with a link is a page.
type contents struct {
	sections []section
}

type section struct {
	Name    string
	Entries []entry
}

type entry struct {
	Title, Path, Source string
}

var item = regexp.MustCompile(`^- \[(.+?)\]\(([^)#]+\.md)\)`)

func readContents(pages fs.FS) (*contents, error) {
	text, err := fs.ReadFile(pages, "README.md")
	if err != nil {
		return nil, err
	}
	c := &contents{sections: []section{{Entries: []entry{{Title: "Documentation", Source: "README.md"}}}}}
	for line := range strings.Lines(string(text)) {
		if name, found := strings.CutPrefix(line, "## "); found {
			c.sections = append(c.sections, section{Name: strings.TrimSpace(name)})
		}
		if found := item.FindStringSubmatch(line); found != nil {
			last := &c.sections[len(c.sections)-1]
			last.Entries = append(last.Entries, entry{Title: found[1], Path: address(found[2]), Source: found[2]})
		}
	}
	if len(c.sections) < 2 {
		return nil, fmt.Errorf("README.md of the documentation: expected sections with lists of pages, found none")
	}
	return c, nil
}

func (c *contents) all() (all []entry) {
	for _, s := range c.sections {
		all = append(all, s.Entries...)
	}
	return all
}

// add puts pages that have no file into the section of that name, which is made at the end when there is none.
func (c *contents) add(name string, pages []*page) {
	at := -1
	for i, s := range c.sections {
		if s.Name == name {
			at = i
		}
	}
	if at < 0 {
		c.sections, at = append(c.sections, section{Name: name}), len(c.sections)
	}
	for _, p := range pages {
		c.sections[at].Entries = append(c.sections[at].Entries, entry{Title: p.Title, Path: p.Path})
	}
}

// order tells each page where it stands.
func (c *contents) order(pages []*page) {
	all := c.all()
	at := map[string]int{}
	for i, e := range all {
		at[e.Path] = i
	}
	for _, p := range pages {
		i := at[p.Path]
		if i > 0 {
			p.Before = &all[i-1]
		}
		if i+1 < len(all) {
			p.After = &all[i+1]
		}
	}
	for _, s := range c.sections {
		for _, e := range s.Entries {
			for _, p := range pages {
				if p.Path == e.Path {
					p.Section = s.Name
				}
			}
		}
	}
}
