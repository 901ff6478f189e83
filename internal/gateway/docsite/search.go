package docsite

import (
	"strings"
)

// indexEntry is one section of a page in the search index. The JSON names are short to keep the index small.
type indexEntry struct {
	Page    string `json:"p"`
	Address string `json:"a"`
	Heading string `json:"h,omitempty"`
	Text    string `json:"t"`
}

// searchIndex returns the sections of all pages in table-of-contents order.
func searchIndex(pages []*page) (all []indexEntry) {
	for _, p := range pages {
		for _, part := range p.Parts {
			text := strings.TrimSpace(part.text)
			if text == "" && part.heading == "" {
				continue
			}
			at := Path + p.Path
			if part.id != "" {
				at += "#" + part.id
			}
			all = append(all, indexEntry{Page: p.Title, Address: at, Heading: part.heading, Text: text})
		}
	}
	return all
}
