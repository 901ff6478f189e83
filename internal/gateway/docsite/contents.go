package docsite

import (
	"fmt"
	"io/fs"
	"regexp"
	"strings"
)

// contents is the table of contents from docs/README.md. Each level-2 heading starts a section, and each list item that
// starts with a link is a page.
type contents struct {
	sections []section
}

// section is a group of pages in the table of contents.
type section struct {
	Name    string
	Entries []entry
}

// entry is a page in the table of contents.
type entry struct {
	Title, Path, Source string
}

// entryPattern matches a list item that starts with a link to a Markdown file.
var entryPattern = regexp.MustCompile(`^- \[(.+?)\]\(([^)#]+\.md)\)`)

// readContents parses the table of contents from README.md.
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
		if found := entryPattern.FindStringSubmatch(line); found != nil {
			last := &c.sections[len(c.sections)-1]
			last.Entries = append(last.Entries, entry{Title: found[1], Path: pagePath(found[2]), Source: found[2]})
		}
	}
	if len(c.sections) < 2 {
		return nil, fmt.Errorf("README.md of the documentation: expected sections with lists of pages, found none")
	}
	return c, nil
}

func (c *contents) entries() (all []entry) {
	for _, s := range c.sections {
		all = append(all, s.Entries...)
	}
	return all
}

// add appends generated pages to the named section, creating the section if necessary.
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

// linkPages sets the section and the previous and next links of each page.
func (c *contents) linkPages(pages []*page) {
	all := c.entries()
	at := map[string]int{}
	for i, e := range all {
		at[e.Path] = i
	}
	for _, p := range pages {
		i := at[p.Path]
		if i > 0 {
			p.Previous = &all[i-1]
		}
		if i+1 < len(all) {
			p.Next = &all[i+1]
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
