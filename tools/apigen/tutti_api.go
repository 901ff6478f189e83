package apigen

import (
	"fmt"
	"strings"
)

// CopySharedComponents makes the document of Tutti's own operations self-contained. It copies the security schemes of
// base, and every component of base that own refers to, directly or not. A component of base replaces one of the same
// name. It is idempotent, and fails if neither document defines a reference.
func CopySharedComponents(own, base *Node) error {
	components := own.Get("components")
	components.Set("securitySchemes", base.Get("components", "securitySchemes"))
	seen := map[string]bool{}
	for queue := references(own.Get("paths")); len(queue) > 0; queue = queue[1:] {
		ref := queue[0]
		if seen[ref] {
			continue
		}
		seen[ref] = true
		section, name, _ := strings.Cut(strings.TrimPrefix(ref, "#/components/"), "/")
		if shared := base.Get("components", section, name); shared != nil {
			if components.Get(section) == nil {
				components.Set(section, NewObject())
			}
			components.Get(section).Set(name, shared)
		}
		component := components.Get(section, name)
		if component == nil {
			return fmt.Errorf("the reference %s is not defined", ref)
		}
		queue = append(queue, references(component)...)
	}
	return nil
}

// references returns the values of all $ref members in n.
func references(n *Node) (all []string) {
	for _, m := range n.Members {
		if m.Name == "$ref" {
			all = append(all, m.Value.Text())
		}
		all = append(all, references(m.Value)...)
	}
	for _, item := range n.Items {
		all = append(all, references(item)...)
	}
	return all
}

// AddOperations adds the operations and schemas of own to base, so that one Model has both. The added paths start with
// the server URL of own, and name the root as their server, like the paths below /cluster/v2.
func AddOperations(base, own *Node) {
	prefix := own.Get("servers").Items[0].Get("url").Text()
	for _, path := range own.Get("paths").Members {
		serveFromRoot(path.Value)
		base.Get("paths").Set(prefix+path.Name, path.Value)
	}
	for _, schema := range own.Get("components", "schemas").Members {
		base.Get("components", "schemas").Set(schema.Name, schema.Value)
	}
}
