package apigen

import (
	"fmt"
	"strings"
)

// Client generates the files of package client. Unlike in the server's types, keys are distinct string types, unions
// are sealed interfaces, time spans are durations, and every operation has its own error type.
func Client(m *Model) ([]File, error) {
	c := &clientGenerator{model: m, usageDocs: usageDocs(m), names: map[string]string{}}
	return emitAll([]fileSpec{
		{"gen_keys.go", c.emitKeys},
		{"gen_enums.go", c.emitEnums},
		{"gen_requests.go", c.emitRequestTypes},
		{"gen_results.go", c.emitResponseTypes},
		{"gen_sorts.go", c.emitSortFields},
		{"gen_errors.go", c.emitErrors},
		{"gen_operations.go", c.emitOperations},
		{"gen_pages.go", c.emitIterators},
	})
}

// clientGenerator holds the state of one call of Client.
type clientGenerator struct {
	model     *Model
	usageDocs map[*Object]string // fallback doc comments
	names     map[string]string  // description of each declared name, to report collisions
}

// declare registers an exported name and returns it. It panics if the name is taken.
func (c *clientGenerator) declare(name, what string) string {
	if other := c.names[name]; other != "" {
		panic(fmt.Sprintf("the name %s is used by both %s and %s", name, other, what))
	}
	c.names[name] = what
	return name
}

// stringKeys returns the key types that the contract defines as strings with a pattern, in order of first use.
func (c *clientGenerator) stringKeys() []*Named {
	var list []*Named
	seen := map[string]bool{}
	note := func(t *Type) {
		for ; t != nil; t = t.Elem {
			if name := stringKeyName(t); name != "" && !seen[name] {
				seen[name] = true
				list = append(list, &Named{Name: name})
			}
		}
	}
	for _, op := range c.model.Operations {
		for _, p := range op.Params {
			note(p.Type)
		}
	}
	for _, o := range c.model.Objects {
		for _, f := range o.Fields {
			note(f.Type)
		}
	}
	return list
}

// stringKeyName returns the name of t if it is a key defined as a string with a pattern, otherwise "".
func stringKeyName(t *Type) string {
	if t.Kind == String && strings.HasSuffix(t.Semantic, "Key") {
		return t.Semantic
	}
	return ""
}

func (c *clientGenerator) emitKeys() *emitter {
	e := newFile("client")
	for _, k := range append(append([]*Named{}, c.model.Keys...), c.stringKeys()...) {
		c.declare(k.Name, "a key")
		e.comment("", docSentence(k.Name, k.Doc, "identifies "+withArticle(keySubject(k.Name))+".", true))
		e.line("type %s string", k.Name)
		e.line("")
		e.line("// UnmarshalJSON accepts a string, or a number as sent by Camunda before 8.8.")
		e.line("func (k *%s) UnmarshalJSON(data []byte) error { return readKey(data, (*string)(k)) }", k.Name)
		e.line("")
	}
	return e
}

func keySubject(name string) string {
	return phrase(strings.TrimSuffix(name, "Key"))
}

// phrase splits a name into lower-case words: "updateUserTask" becomes "update user task".
func phrase(name string) string {
	return strings.ToLower(strings.Join(splitWords(name), " "))
}

func withArticle(noun string) string {
	if strings.ContainsRune("aeio", rune(noun[0])) {
		return "an " + noun
	}
	return "a " + noun
}

func (c *clientGenerator) emitEnums() *emitter {
	e := newFile("client")
	for _, enum := range c.model.Enums {
		c.declare(enum.Name, "an enum")
		e.comment("", c.docSentence(enum.Name, enum.Doc))
		if enum.Doc == "" {
			e.comment("", enum.Name+" is one of the values below; a newer server may return others.")
		}
		e.line("type %s string", enum.Name)
		e.line("")
		e.line("const (")
		for _, v := range enum.Values {
			name := c.declare(constantPrefix(enum.Name)+goName(v), "a value of "+enum.Name)
			e.line("%s %s = %q", name, enum.Name, v)
		}
		e.line(")")
		e.line("")
	}
	return e
}

// constantPrefix returns the prefix of an enum's constants: UserTaskState has UserTaskCreated.
func constantPrefix(enum string) string {
	return strings.TrimSuffix(strings.TrimSuffix(enum, "Enum"), "State")
}

// searchedEntity strips the suffixes from the name of a search request: UserTaskSearchQuery becomes UserTask.
func searchedEntity(name string) string {
	for _, suffix := range []string{"Request", "Query", "Search"} {
		name = strings.TrimSuffix(name, suffix)
	}
	return name
}

// emitSortFields emits the sort field constants of each search.
func (c *clientGenerator) emitSortFields() *emitter {
	e := newFile("client")
	for _, o := range c.model.Objects {
		for _, f := range o.Fields {
			if f.Type.Kind != SortKind {
				continue
			}
			name := c.declare(searchedEntity(o.Name)+"SortField", "a sort")
			e.line("// %s is a sort field of [%s].", name, o.Name)
			e.line("type %s string", name)
			e.line("")
			e.line("const (")
			for _, field := range f.Type.Fields {
				e.line("%s %s = %q", c.declare(searchedEntity(o.Name)+"SortBy"+goName(field), "a sort"), name, field)
			}
			e.line(")")
			e.line("")
		}
	}
	return e
}
