package docsite

import (
	"bytes"
	"cmp"
	"html/template"
	"slices"
	"strings"
)

var referenceParts = template.Must(template.ParseFS(look, "look/reference.html"))

// An answer is what an operation may say: its status, what that means, and the fields of the body.
type answer struct {
	Status, Means string
	Fields        []field
	Failure       bool
}

// A call is an operation as the reference shows it.
type call struct {
	operation
	BodyKind string
	Body     []field
	Answers  []answer
	Failures []answer
}

// reference is where the pages of the contract lie, below Path.
const reference = "api"

// addresses says where each operation is, by its id.
func (c *contract) addresses() map[string]string {
	all := map[string]string{}
	for _, o := range c.operations() {
		all[o.ID] = tagPath(o.Tags[0]) + "#" + o.ID
	}
	return all
}

func tagPath(tag string) string {
	return reference + "/" + strings.ReplaceAll(strings.ToLower(tag), " ", "-")
}

// operations lists all, by path and method.
func (c *contract) operations() (all []operation) {
	for path, methods := range c.Paths {
		for method, o := range methods {
			if o.ID == "" || len(o.Tags) == 0 {
				continue
			}
			o.Path, o.Method = path, strings.ToUpper(method)
			all = append(all, o)
		}
	}
	slices.SortFunc(all, func(a, b operation) int { return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Method, b.Method)) })
	return all
}

// pages makes one page with the list of all operations, and one for each tag.
func (c *contract) pages() ([]*page, error) {
	byTag := map[string][]call{}
	for _, o := range c.operations() {
		byTag[o.Tags[0]] = append(byTag[o.Tags[0]], c.call(o))
	}
	type group struct {
		Name, Lead, Path string
		Calls            []call
	}
	var groups []group
	var all []*page
	for _, tag := range c.Tags {
		g := group{tag.Name, tag.Description, Path + tagPath(tag.Name), byTag[tag.Name]}
		p := &page{Path: tagPath(tag.Name), Title: tag.Name, Lead: tag.Description, Parts: []part{{text: tag.Description}}}
		for _, o := range g.Calls {
			p.Heads = append(p.Heads, head{ID: o.ID, Text: o.Summary, Level: 2})
			p.Parts = append(p.Parts, part{id: o.ID, head: o.Summary, text: strings.Join([]string{o.Method, o.Path, o.ID, o.Description}, " ")})
		}
		groups, all = append(groups, g), append(all, p)
		if err := p.fill("tag", g); err != nil {
			return nil, err
		}
	}
	first := &page{Path: reference, Title: "All operations", Lead: "Every operation of the API, by what it is about."}
	return append([]*page{first}, all...), first.fill("all", groups)
}

func (p *page) fill(name string, data any) error {
	var out bytes.Buffer
	err := referenceParts.ExecuteTemplate(&out, name, data)
	p.Body = template.HTML(out.String())
	return err
}

func (c *contract) call(o operation) call {
	out := call{operation: o}
	for kind, body := range o.RequestBody.Content {
		out.BodyKind, out.Body = kind, c.fields(body.Schema, "", 0)
	}
	for status, r := range o.Responses {
		if r.Ref != "" {
			r = c.Components.Responses[nameOf(r.Ref)]
		}
		a := answer{Status: status, Means: r.Description}
		if status >= "4" {
			out.Failures = append(out.Failures, a)
			continue
		}
		for _, body := range r.Content {
			a.Fields = c.fields(body.Schema, "", 0)
		}
		out.Answers = append(out.Answers, a)
	}
	byStatus := func(a, b answer) int { return cmp.Compare(a.Status, b.Status) }
	slices.SortFunc(out.Answers, byStatus)
	slices.SortFunc(out.Failures, byStatus)
	return out
}
