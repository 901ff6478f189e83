package docsite

import (
	"bytes"
	"cmp"
	"html/template"
	"slices"
	"strings"
)

var referenceTemplates = template.Must(template.ParseFS(assets, "assets/reference.html"))

// responseDoc describes one response of an operation in the API reference.
type responseDoc struct {
	Status, Description string
	Fields              []field
	Failure             bool
}

// operationDoc describes one operation in the API reference.
type operationDoc struct {
	operation
	ContentType string
	Body        []field
	Responses   []responseDoc
	Errors      []responseDoc
}

// referencePath is the location of the API reference, relative to Path.
const referencePath = "api"

// operationPaths maps each operation ID to its location in the API reference.
func (c *contract) operationPaths() map[string]string {
	all := map[string]string{}
	for _, o := range c.operations() {
		all[o.ID] = tagPath(o.Tags[0]) + "#" + o.ID
	}
	return all
}

// tagPath returns the path of the reference page for an OpenAPI tag.
func tagPath(tag string) string {
	return referencePath + "/" + strings.ReplaceAll(strings.ToLower(tag), " ", "-")
}

// operations returns all operations, sorted by path and method.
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
	slices.SortFunc(all, func(a, b operation) int {
		return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Method, b.Method))
	})
	return all
}

// pages returns an index page followed by one page per tag.
func (c *contract) pages() ([]*page, error) {
	byTag := map[string][]operationDoc{}
	for _, o := range c.operations() {
		byTag[o.Tags[0]] = append(byTag[o.Tags[0]], c.describeOperation(o))
	}
	type group struct {
		Name, Description, Path string
		Operations              []operationDoc
	}
	var groups []group
	var all []*page
	for _, tag := range c.Tags {
		g := group{tag.Name, tag.Description, Path + tagPath(tag.Name), byTag[tag.Name]}
		p := &page{
			Path:        tagPath(tag.Name),
			Title:       tag.Name,
			Description: tag.Description,
			Parts:       []textSection{{text: tag.Description}},
		}
		for _, o := range g.Operations {
			p.Headings = append(p.Headings, outlineEntry{ID: o.ID, Text: o.Summary, Level: 2})
			p.Parts = append(p.Parts, textSection{
				id:      o.ID,
				heading: o.Summary,
				text:    strings.Join([]string{o.Method, o.Path, o.ID, o.Description}, " "),
			})
		}
		groups, all = append(groups, g), append(all, p)
		if err := p.renderBody("tag", g); err != nil {
			return nil, err
		}
	}
	first := &page{
		Path:        referencePath,
		Title:       "All operations",
		Description: "Every operation of the API, grouped by resource.",
	}
	return append([]*page{first}, all...), first.renderBody("all", groups)
}

// renderBody sets p.Body to the output of the named reference template.
func (p *page) renderBody(name string, data any) error {
	var out bytes.Buffer
	err := referenceTemplates.ExecuteTemplate(&out, name, data)
	p.Body = template.HTML(out.String())
	return err
}

func (c *contract) describeOperation(o operation) operationDoc {
	out := operationDoc{operation: o}
	for kind, body := range o.RequestBody.Content {
		out.ContentType, out.Body = kind, c.fields(body.Schema, "", 0)
	}
	for status, r := range o.Responses {
		if r.Ref != "" {
			r = c.Components.Responses[refName(r.Ref)]
		}
		a := responseDoc{Status: status, Description: r.Description}
		if status >= "4" {
			out.Errors = append(out.Errors, a)
			continue
		}
		for _, body := range r.Content {
			a.Fields = c.fields(body.Schema, "", 0)
		}
		out.Responses = append(out.Responses, a)
	}
	byStatus := func(a, b responseDoc) int { return cmp.Compare(a.Status, b.Status) }
	slices.SortFunc(out.Responses, byStatus)
	slices.SortFunc(out.Errors, byStatus)
	return out
}
