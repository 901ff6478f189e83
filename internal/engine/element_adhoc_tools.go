package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
)

// describeActivities returns the JSON value of adHocElements, including the fromAi parameters of each activity.
func describeActivities(a *bpmn.AdHoc) []byte {
	items := make([]feel.Value, len(a.Activities))
	for i, el := range a.Activities {
		items[i] = contextWithoutNulls("elementId", feel.String(el.ID), "elementName", stringOrNull(el.Name), "documentation",
			stringOrNull(el.Documentation),
			"properties", describeProperties(el), "parameters", describeParameters(el))
	}
	return feel.List(items...).AppendJSON(nil)
}

func describeProperties(el *bpmn.Element) feel.Value {
	var entries []feel.Entry
	for _, p := range unwrapMultiInstance(el).Properties {
		entries = append(entries, feel.Entry{Key: p.Name, Value: stringOrNull(p.Value)})
	}
	if entries == nil {
		return feel.Null
	}
	return feel.NewContext(entries...)
}

func describeParameters(el *bpmn.Element) feel.Value {
	var items []feel.Value
	for _, m := range unwrapMultiInstance(el).Inputs {
		if m.Source.Parsed == nil {
			continue
		}
		for _, p := range m.Source.Parsed.AIParameters() {
			items = append(items, contextWithoutNulls("name", feel.String(p.Name), "description", p.Description, "type", p.Type,
				"schema", p.Schema, "options", p.Options))
		}
	}
	if items == nil {
		return feel.Null
	}
	return feel.List(items...)
}

// unwrapMultiInstance returns the inner activity of a multi-instance body, and any other element unchanged.
func unwrapMultiInstance(el *bpmn.Element) *bpmn.Element {
	if el.Type == bpmn.MultiInstanceBody {
		return el.Inner
	}
	return el
}

func stringOrNull(s string) feel.Value {
	if s == "" {
		return feel.Null
	}
	return feel.String(s)
}

// contextWithoutNulls builds a context from alternating names and values, omitting null values.
func contextWithoutNulls(pairs ...any) feel.Value {
	var entries []feel.Entry
	for i := 0; i < len(pairs); i += 2 {
		if v := pairs[i+1].(feel.Value); !v.IsNull() {
			entries = append(entries, feel.Entry{Key: pairs[i].(string), Value: v})
		}
	}
	return feel.NewContext(entries...)
}
