package docsite

import (
	"strings"
)

// A found is what the search finds: the part of a page below one heading. The names are short, as each stands there some thousand times.
type found struct {
	Page    string `json:"p"`
	Address string `json:"a"`
	Head    string `json:"h,omitempty"`
	Text    string `json:"t"`
}

// searchable lists the parts of all pages, in the order of the contents.
func searchable(pages []*page) (all []found) {
	for _, p := range pages {
		for _, part := range p.Parts {
			text := strings.TrimSpace(part.text)
			if text == "" && part.head == "" {
				continue
			}
			at := Path + p.Path
			if part.id != "" {
				at += "#" + part.id
			}
			all = append(all, found{Page: p.Title, Address: at, Head: part.head, Text: text})
		}
	}
	return all
}
