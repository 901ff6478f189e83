package apigen

import (
	"fmt"
	"slices"
	"strings"
)

// buildObject returns the Object for a named schema, building it on first use.
func (s *modelBuilder) buildObject(name string, schema *Node) (*Object, error) {
	if o := s.objects[name]; o != nil {
		return o, nil
	}
	o := &Object{Named: Named{goName(name), schema.Get("description").Text()}}
	s.objects[name] = o
	s.model.Objects = append(s.model.Objects, o)
	outer := s.owner
	defer func() { s.owner = outer }()
	s.owner = name
	if schema.Get("oneOf") != nil {
		return o, s.buildUnion(o, schema)
	}
	o.Closed = isClosed(schema)
	required := map[string]bool{}
	if err := s.collectFields(o, schema, required); err != nil {
		return nil, err
	}
	for _, f := range o.Fields {
		f.Required = required[f.Name]
		o.Search = o.Search || f.Type.Kind == PageKind
	}
	return o, nil
}

func isClosed(schema *Node) bool {
	extra := schema.Get("additionalProperties")
	return extra != nil && extra.Scalar == false
}

// collectFields adds the properties of schema and its allOf parts to o, and the required names to required.
func (s *modelBuilder) collectFields(o *Object, schema *Node, required map[string]bool) error {
	if all := schema.Get("allOf"); all != nil {
		for _, part := range all.Items {
			_, part, err := s.deref(part)
			if err != nil {
				return err
			}
			if err := s.collectFields(o, part, required); err != nil {
				return err
			}
		}
	}
	for _, name := range schema.Get("required").Strings() {
		required[name] = true
	}
	if schema.Get("properties") == nil {
		return nil
	}
	for _, m := range schema.Get("properties").Members {
		f, err := s.buildField(m)
		if err != nil {
			return err
		}
		if i := slices.IndexFunc(o.Fields, func(other *Field) bool { return other.Name == f.Name }); i >= 0 {
			o.Fields[i] = f
			continue
		}
		o.Fields = append(o.Fields, f)
	}
	return nil
}

func (s *modelBuilder) buildField(m Member) (*Field, error) {
	t, err := s.typeOf(m.Value, m.Name)
	if err != nil {
		return nil, fmt.Errorf("%s.%s: %w", s.owner, m.Name, err)
	}
	if change := typeOverrides[s.owner+"."+m.Name]; change != nil {
		t = change(t)
	}
	_, target, err := s.deref(m.Value)
	if err != nil {
		return nil, err
	}
	f := &Field{
		Name: m.Name, GoName: goName(m.Name), Doc: m.Value.Get("description").Text(), Type: t,
		Nullable:   m.Value.Get("nullable").Bool() || target.Get("nullable").Bool(),
		Deprecated: m.Value.Get("deprecated").Bool(),
		Default:    m.Value.Get("default"),
	}
	return f, nil
}

// buildUnion merges the fields of all variants of a oneOf schema into o.
func (s *modelBuilder) buildUnion(o *Object, schema *Node) error {
	u := &Union{Discriminator: schema.Get("discriminator", "propertyName").Text()}
	o.Union, o.Closed = u, true
	for _, item := range schema.Get("oneOf").Items {
		name, target, err := s.deref(item)
		if err != nil {
			return err
		}
		variant, err := s.buildObject(name, target)
		if err != nil {
			return err
		}
		v := &Variant{Object: variant, Value: s.variantValue(schema, name)}
		u.Variants = append(u.Variants, v)
		o.Closed = o.Closed && variant.Closed
		for _, f := range variant.Fields {
			if !slices.ContainsFunc(o.Fields, func(other *Field) bool { return other.Name == f.Name }) {
				merged := *f
				o.Fields = append(o.Fields, &merged)
			}
		}
	}
	s.classifyUnionFields(o, u)
	return nil
}

// variantValue finds the discriminator's value for a variant.
func (s *modelBuilder) variantValue(schema *Node, name string) string {
	mapping := schema.Get("discriminator", "mapping")
	if mapping == nil {
		return ""
	}
	for _, m := range mapping.Members {
		if strings.TrimPrefix(m.Value.Text(), schemaPrefix) == name {
			return m.Name
		}
	}
	return ""
}

// classifyUnionFields determines which fields all variants require and which belong to a single variant.
func (s *modelBuilder) classifyUnionFields(o *Object, u *Union) {
	for _, f := range o.Fields {
		var having, requiring []*Variant
		for _, v := range u.Variants {
			for _, own := range v.Object.Fields {
				if own.Name != f.Name {
					continue
				}
				having = append(having, v)
				if own.Required {
					requiring = append(requiring, v)
				}
			}
		}
		everywhere := len(requiring) == len(u.Variants)
		f.Required = everywhere && f.Name != u.Discriminator
		if f.Name == u.Discriminator {
			u.DiscriminatorRequired = everywhere
			continue
		}
		if len(having) == 1 && len(u.Variants) > 1 {
			having[0].UniqueFields = append(having[0].UniqueFields, f.Name)
		}
		if !everywhere || len(u.Variants) == 1 {
			f.Required = false
			for _, v := range requiring {
				v.Required = append(v.Required, f.Name)
			}
		}
	}
}
