package rest

import (
	"encoding/json"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"time"
)

// requestGenerator builds random requests from an operation's schema. It takes most operands from the rows, and mostly
// from one of them, so that conjunctions have matches.
type requestGenerator struct {
	rand   *rand.Rand
	rows   oracleRows
	target *oracleRow
}

// keyword returns a keyword of the schema or of one of its parts.
func (s schema) keyword(name string) any {
	for _, part := range s.parts() {
		if v, ok := part[name]; ok {
			return v
		}
	}
	return nil
}

// request returns a request whose filter has the given field and operator, unless they are empty.
func (g *requestGenerator) request(body schema, field, operator string) object {
	request := object{}
	if g.target = nil; len(g.rows) > 0 {
		g.target = oneOf(g.rand, g.rows...)
	}
	if s := body.property("filter"); s != nil {
		filter := g.filter(s, max(0, g.rand.IntN(5)-2))
		if field != "" {
			g.addCondition(filter, s, field, operator)
		}
		if from, to := filter["from"], filter["to"]; from != nil && compareValues(from, to) > 0 {
			filter["from"], filter["to"] = to, from
		}
		request["filter"] = filter
	}
	if fields := body.property("sort").at("items").property("field").enum(); len(fields) > 0 {
		sort := []any{}
		for _, i := range g.rand.Perm(len(fields))[:min(len(fields), g.rand.IntN(3))] {
			sort = append(sort, object{"field": fields[i], "order": oneOf(g.rand, "ASC", "DESC")})
		}
		request["sort"] = sort
	}
	return request
}

// filter returns a filter with the required fields and some others.
func (g *requestGenerator) filter(s schema, others int) object {
	filter := object{}
	required, _ := s.keyword("required").([]any)
	for _, field := range required {
		g.addCondition(filter, s, field.(string), "")
	}
	for range others {
		field := oneOf(g.rand, s.fields()...)
		g.addCondition(filter, s, field, oneOf(g.rand, append(s.property(field).fields(), "")...))
	}
	return filter
}

func (g *requestGenerator) addCondition(filter object, s schema, field, operator string) {
	if strings.HasPrefix(field, "batchOperation") && s.property("batchOperationId") != nil { // they exclude each other
		delete(filter, "batchOperationId")
		delete(filter, "batchOperationKey")
	}
	items := s.property(field).keyword("items")
	if items == nil {
		filter[field] = g.condition(s.property(field), operator, func() any { return g.sample(field) })
		return
	}
	list, item := []any{}, schema(items.(object)).resolved()
	for range 1 + g.rand.IntN(2) {
		switch {
		case field == "$or":
			list = append(list, g.filter(item, 1+g.rand.IntN(2)))
		case item.property("name") != nil:
			list = append(list, g.variableCondition(item.property("value"), field))
		default:
			list = append(list, g.condition(item, oneOf(g.rand, append(item.fields(), "")...),
				func() any { return g.sample(field) }))
		}
	}
	filter[field] = slices.CompactFunc(list, func(a, b any) bool { return toJSON(a) == toJSON(b) })
}

func (g *requestGenerator) variableCondition(value schema, field string) object {
	variable := &oracleRow{item: object{"name": "note", "value": "5"}}
	if g.target != nil && len(g.target.get(field).(oracleRows)) > 0 {
		variable = oneOf(g.rand, g.target.get(field).(oracleRows)...)
	}
	operator := oneOf(g.rand, append(value.fields(), "", "", "")...)
	return object{"name": oneOf(g.rand, variable.text("name"), variable.text("name"), "note", "extra"),
		"value": g.condition(value, operator, func() any { return variable.get("value") })}
}

// sample returns a value that a row has in a field, or nil.
func (g *requestGenerator) sample(field string) any {
	r := g.target
	if r == nil {
		return nil
	}
	if g.rand.IntN(3) == 0 {
		r = oneOf(g.rand, g.rows...)
	}
	v := r.get(field)
	if related, ok := v.(oracleRows); ok {
		v = related.values(field)
	}
	if list, ok := v.([]any); ok {
		if len(list) == 0 {
			return nil
		}
		v = oneOf(g.rand, list...)
	}
	if text, ok := v.(string); ok && field == "errorMessage" && g.rand.IntN(2) == 0 {
		return strings.ToUpper(oneOf(g.rand, strings.Split(text, " ")...))
	}
	return v
}

// condition returns a plain value if operator is empty, and otherwise an object with it and sometimes a second one.
func (g *requestGenerator) condition(s schema, operator string, sample func() any) any {
	if operator == "" {
		return g.operand(s, sample)
	}
	operators, value := []string{operator}, s.property("$eq")
	if g.rand.IntN(4) == 0 {
		operators = append(operators, oneOf(g.rand, s.fields()...))
	}
	condition := object{}
	for _, name := range operators {
		switch name {
		case "$exists":
			condition[name] = g.rand.IntN(2) == 0
		case "$in", "$notIn":
			list := []any{}
			for range oneOf(g.rand, 0, 1, 1, 2, 2, 2, 3, 3) {
				list = append(list, g.operand(value, sample))
			}
			condition[name] = list
		case "$like":
			condition[name] = g.pattern(g.operand(value, sample).(string))
		default:
			condition[name] = g.operand(value, sample)
		}
	}
	return condition
}

// operand returns a valid value: usually a sample, and sometimes one that no row has.
func (g *requestGenerator) operand(s schema, sample func() any) any {
	v := sample()
	if g.rand.IntN(8) == 0 {
		v = nil
	}
	text, _ := v.(string)
	switch values := s.enum(); {
	case len(values) > 0 && !slices.Contains(values, text):
		return oneOf(g.rand, values...)
	case s.keyword("format") == "date-time":
		at, err := time.Parse(time.RFC3339Nano, text)
		if err != nil {
			at = noon.Add(time.Duration(g.rand.IntN(30)) * time.Minute)
		}
		return at.Add(oneOf(g.rand, 0, 0, -time.Millisecond, time.Microsecond)).In(time.FixedZone("", 3600)).
			Format(time.RFC3339Nano)
	case !isMissing(v):
		return v
	case s.keyword("type") == "boolean":
		return g.rand.IntN(2) == 0
	case s.keyword("type") == "integer":
		return json.Number(oneOf(g.rand, "1", "2", "50"))
	}
	candidates := []string{"2251799813699999", "-1", "2251799813699999-1", "nothing"}
	if pattern, ok := s.keyword("pattern").(string); ok {
		if valid, err := regexp.Compile(pattern); err == nil {
			return oneOf(g.rand, slices.DeleteFunc(candidates, func(c string) bool { return !valid.MatchString(c) })...)
		}
		return "nothing"
	}
	if s.keyword("minLength") == nil && g.allowsEmpty(sample) {
		return ""
	}
	return candidates[0]
}

// allowsEmpty reports whether the samples show that a field holds text. Some keys are plain strings in the contract.
func (g *requestGenerator) allowsEmpty(sample func() any) bool {
	text, _ := sample().(string)
	return strings.Trim(text, "0123456789") != ""
}

// pattern returns a $like pattern that resembles a text.
func (g *requestGenerator) pattern(text string) string {
	runes := []rune(text)
	runes = runes[:min(len(runes), 60)]
	at := g.rand.IntN(len(runes) + 1)
	escape := func(part []rune) string {
		return strings.NewReplacer(`\`, `\\`, `*`, `\*`, `?`, `\?`).Replace(string(part))
	}
	head, tail, rest := escape(runes[:at]), escape(runes[at:]), escape(runes[min(at+1, len(runes)):])
	return oneOf(g.rand, head+"*", "*"+tail, head+"?"+rest, head+"*"+rest, head+tail, "*",
		"(?i)*"+strings.ToUpper(tail)+"*")
}
