package feel

// AIParameter describes a fromAi call: a value that a language model supplies. Agents derive tool signatures from
// these.
type AIParameter struct {
	Name        string // the reference as it is written, such as toolCall.city
	Description Value  // Description and Type are strings or null
	Type        Value
	Schema      Value // Schema and Options are contexts or null
	Options     Value
}

// AIParameters lists the calls of fromAi in the expression, in the order in which they are compiled. Arguments that are
// not constant are null.
func (e *Expression) AIParameters() []AIParameter {
	out := make([]AIParameter, 0, len(e.fromAI))
	for _, call := range e.fromAI {
		args := map[string]node{}
		for i, name := range [...]string{"value", "description", "type", "schema", "options"} {
			if i < len(call.args) {
				args[name] = call.args[i]
			}
		}
		for _, a := range call.named {
			args[a.key] = a.value
		}
		if args["value"] == nil {
			continue
		}
		out = append(out, AIParameter{
			Name:        (&Expression{tree: args["value"]}).String(),
			Description: constantValue(args["description"]),
			Type:        constantValue(args["type"]),
			Schema:      constantValue(args["schema"]),
			Options:     constantValue(args["options"]),
		})
	}
	return out
}

// constantValue evaluates n if it is constant, and returns null otherwise.
func constantValue(n node) Value {
	if n == nil {
		return Null
	}
	e := &Expression{tree: n}
	e.compile()
	v, _ := e.Constant()
	return v
}
