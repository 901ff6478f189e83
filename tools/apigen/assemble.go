package apigen

import (
	"fmt"
)

// Assemble replaces the descriptions in the OpenAPI document structure by those in prose, and normalizes the document
// for other OpenAPI tools. It is idempotent. It fails if a description is missing or unused.
func Assemble(structure, prose *Node) error {
	normalize(structure)
	structure.Set("info", prose.Get("info"))
	structure.Set("tags", describeTags(structure, prose))
	a := describer{prose: prose, used: map[*Node]bool{}}
	a.describeOperations(structure)
	a.describeSchemas(structure)
	a.describeSharedResponses(structure)
	return a.err()
}

// normalize relaxes unions of keys and gives every request and response body a named schema.
func normalize(document *Node) {
	relaxKeyUnions(document)
	for _, path := range document.Get("paths").Members {
		moveServers(path.Value)
		for _, method := range path.Value.Members {
			op := method.Value
			id := goName(op.Get("operationId").Text())
			if body := op.Get("requestBody"); body != nil {
				nameContent(document, body, id+"Request")
			}
			for _, response := range op.Get("responses").Members {
				nameContent(document, response.Value, id+"Result")
			}
		}
	}
}

// nameContent replaces the inline object schemas of a request body or response by references.
func nameContent(document, holder *Node, name string) {
	content := holder.Get("content")
	if content == nil {
		return
	}
	for _, c := range content.Members {
		c.Value.Remove("encoding")
		schema := c.Value.Get("schema")
		if schema == nil {
			c.Value.Set("schema", NewObject())
			continue
		}
		hoistItems(document, schema, name)
		if schema.Get("type").Text() != "object" {
			continue
		}
		c.Value.Set("schema", referenceTo(document, schema, name))
	}
}

// hoistItems replaces the inline item schemas of array properties by references.
func hoistItems(document, schema *Node, name string) {
	if schema.Get("properties") == nil {
		return
	}
	for _, m := range schema.Get("properties").Members {
		items := m.Value.Get("items")
		if items == nil || items.Get("properties") == nil {
			continue
		}
		suffix := "Item"
		if m.Name == "sort" {
			suffix = "Sort"
		}
		m.Value.Set("items", referenceTo(document, items, name+suffix))
	}
}

// referenceTo adds schema under name and returns a reference to it. The name never depends on other schemas, so a new
// API version cannot rename a generated type.
func referenceTo(document, schema *Node, name string) *Node {
	document.Get("components", "schemas").Set(name, schema)
	ref := NewObject()
	ref.Set("$ref", NewString(schemaPrefix+name))
	return ref
}

// moveServers replaces the servers of a path outside /v2 by the root URL on each of its operations.
func moveServers(path *Node) {
	if path.Get("servers") == nil {
		return
	}
	path.Remove("servers")
	serveFromRoot(path)
}

// serveFromRoot sets the root URL as the server of each operation of a path.
func serveFromRoot(path *Node) {
	root := NewObject()
	root.Set("url", NewString("/"))
	for _, method := range path.Members {
		method.Value.Set("servers", &Node{kind: arrayNode, Items: []*Node{root}})
	}
}

// describeTags returns the tags of structure, in order, with their descriptions from prose.
func describeTags(structure, prose *Node) *Node {
	list := &Node{kind: arrayNode}
	for _, tag := range structure.Get("tags").Items {
		name := tag.Get("name").Text()
		n := NewObject()
		n.Set("name", NewString(name))
		if text := prose.Get("tags", name); text != nil {
			n.Set("description", text)
		}
		list.Items = append(list.Items, n)
	}
	return list
}

// describer copies descriptions into a document and tracks those that are missing or unused.
type describer struct {
	prose   *Node
	missing []string
	used    map[*Node]bool
}

// lookup returns the description in section for the first of names that has one, or nil.
func (a *describer) lookup(section string, names ...string) *Node {
	var found *Node
	for _, name := range names {
		if n := a.prose.Get(section, name); n != nil {
			a.used[n] = true // even if a more specific one takes precedence
			if found == nil {
				found = n
			}
		}
	}
	return found
}

func (a *describer) reportMissing(what string) { a.missing = append(a.missing, what) }

func (a *describer) err() error {
	if len(a.missing) > 0 {
		return fmt.Errorf("prose.json lacks descriptions for: %q", a.missing)
	}
	var unused []string
	for _, section := range []string{"operations", "parameters", "statuses", "schemas", "fields", "responses"} {
		for _, m := range a.prose.Get(section).Members {
			if !a.used[m.Value] {
				unused = append(unused, section+" "+m.Name)
			}
		}
	}
	if len(unused) > 0 {
		return fmt.Errorf("prose.json has unused descriptions: %q", unused)
	}
	return nil
}

// describeOperations sets the descriptions of all operations, their parameters and their responses.
func (a *describer) describeOperations(document *Node) {
	for _, path := range document.Get("paths").Members {
		for _, method := range path.Value.Members {
			op := method.Value
			id := op.Get("operationId").Text()
			texts := a.lookup("operations", id).Strings()
			if len(texts) != 2 {
				a.reportMissing("operation " + id)
				continue
			}
			op.Remove("description")
			op.Prepend("description", NewString(texts[1]))
			op.Prepend("summary", NewString(texts[0]))
			if params := op.Get("parameters"); params != nil {
				for _, p := range params.Items {
					a.describeParameter(id, p)
				}
			}
			for _, response := range op.Get("responses").Members {
				a.describeResponse(id, response)
			}
		}
	}
}

func (a *describer) describeParameter(operation string, p *Node) {
	name := p.Get("name").Text()
	p.Remove("description")
	text := a.lookup("parameters", operation+"."+name, name)
	if text == nil {
		a.reportMissing("parameter " + name)
		return
	}
	p.Set("description", text)
}

func (a *describer) describeResponse(operation string, response Member) {
	if response.Value.Get("$ref") != nil {
		return
	}
	text := a.lookup("statuses", operation+"."+response.Name, response.Name)
	if text == nil {
		a.reportMissing("status " + response.Name + " of " + operation)
		return
	}
	response.Value.Remove("description")
	response.Value.Prepend("description", text)
}

// describeSchemas sets the descriptions of schemas and properties. A property is looked up as "Schema.property", then
// as "property".
func (a *describer) describeSchemas(document *Node) {
	for _, m := range document.Get("components", "schemas").Members {
		m.Value.Remove("description")
		if text := a.lookup("schemas", m.Name); text != nil {
			m.Value.Prepend("description", text)
		}
		a.describeProperties(m.Name, m.Value)
	}
}

func (a *describer) describeProperties(schema string, n *Node) {
	if all := n.Get("allOf"); all != nil {
		for _, part := range all.Items {
			a.describeProperties(schema, part)
		}
	}
	if n.Get("properties") == nil {
		return
	}
	for _, m := range n.Get("properties").Members {
		text := a.lookup("fields", schema+"."+m.Name, m.Name)
		m.Value.Remove("description")
		if text == nil || text.Text() == "" {
			continue
		}
		if m.Value.Get("$ref") != nil { // OpenAPI 3.0 ignores siblings of $ref
			target := *m.Value
			*m.Value = Node{kind: objectNode}
			m.Value.Set("description", text)
			m.Value.Set("allOf", &Node{kind: arrayNode, Items: []*Node{&target}})
			continue
		}
		m.Value.Prepend("description", text)
	}
}

// describeSharedResponses sets the descriptions of the response components.
func (a *describer) describeSharedResponses(document *Node) {
	for _, m := range document.Get("components", "responses").Members {
		text := a.lookup("responses", m.Name)
		if text == nil {
			a.reportMissing("response " + m.Name)
			continue
		}
		m.Value.Remove("description")
		m.Value.Prepend("description", text)
	}
}
