package lint

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
)

// maxOverlapTrials bounds the variable assignments that are tried for one pair of conditions.
const maxOverlapTrials = 5000

// conditionToken matches a string literal, a variable path such as order.total, or an unsigned number.
var conditionToken = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|[\pL_][\pL\d_]*(?:\.[\pL_][\pL\d_]*)*|\d+(?:\.\d+)?`)

// checkOverlappingConditions reports each exclusive gateway for which it finds values that make two conditions true.
func checkOverlappingConditions(c *pass) {
	for _, gateway := range c.flowNodes() {
		if gateway.Type == bpmn.ExclusiveGateway {
			reportFirstOverlap(c, gateway)
		}
	}
}

// reportFirstOverlap reports the first pair of a gateway's conditions that can both be true.
func reportFirstOverlap(c *pass, gateway *bpmn.Element) {
	flows := slices.DeleteFunc(slices.Clone(gateway.Outgoing), func(f *bpmn.Flow) bool {
		return f == gateway.Default || f.Condition == nil || f.Condition.Parsed == nil
	})
	for i, a := range flows {
		for _, b := range flows[i+1:] {
			if example, found := findOverlap(a.Condition.Parsed, b.Condition.Parsed); found {
				c.report(gateway, "the conditions of %s and %s are both true for %s", a.ID, b.ID, example.AppendJSON(nil))
				return
			}
		}
	}
}

// findOverlap searches for a context of variables in which both conditions are true. It tries the literals of the
// conditions and the numbers around them, so it can miss an overlap but never invents one.
func findOverlap(a, b *feel.Expression) (example feel.Value, found bool) {
	paths, values := overlapCandidates(a, b)
	isFlag := func(e *feel.Expression) bool { return slices.Contains(paths, strings.TrimSpace(e.Source())) }
	if len(paths) == 2 && isFlag(a) && isFlag(b) {
		return feel.Null, false // two flags, such as approved and rejected, are rarely set together
	}
	for trial := range maxOverlapTrials {
		example = feel.NewContext()
		digits := trial // in base len(values), one digit for each path
		for _, path := range paths {
			example = withPath(example, path, values[digits%len(values)])
			digits /= len(values)
		}
		if digits > 0 {
			break
		}
		if isTrue(a, example) && isTrue(b, example) {
			return example, true
		}
	}
	return feel.Null, false
}

// overlapCandidates returns the variable paths that the conditions read and the values to try for them.
func overlapCandidates(a, b *feel.Expression) (paths []string, values []feel.Value) {
	variables := slices.Concat(a.Variables(), b.Variables())
	numbers := []float64{0}
	for _, token := range conditionToken.FindAllString(a.Source()+" "+b.Source(), -1) {
		if name, _, _ := strings.Cut(token, "."); slices.Contains(variables, name) {
			paths = append(paths, token)
		} else if text, err := strconv.Unquote(token); err == nil {
			values = append(values, feel.String(text), feel.String("not "+text))
		} else if n, err := strconv.ParseFloat(token, 64); err == nil {
			numbers = append(numbers, n, -n)
		}
	}
	slices.Sort(numbers)
	numbers = slices.Compact(numbers)
	for i, n := range numbers {
		above := n + 1
		if i+1 < len(numbers) {
			above = min(above, (n+numbers[i+1])/2)
		}
		values = append(values, feel.Float(n), feel.Float(above))
	}
	slices.Sort(paths)
	return slices.Compact(paths), append(values, feel.Float(numbers[0]-1), feel.Bool(true), feel.Bool(false))
}

// withPath returns a copy of context with value set at a dotted path.
func withPath(context feel.Value, path string, value feel.Value) feel.Value {
	name, rest, isNested := strings.Cut(path, ".")
	if isNested {
		inner, _ := context.Get(name)
		value = withPath(inner, rest, value)
	}
	return context.With(name, value)
}

func isTrue(condition *feel.Expression, variables feel.Value) bool {
	result, warnings, err := condition.Evaluate(feel.VariablesOf(variables), &feel.Environment{})
	value, isBool := result.AsBool()
	return isBool && value && err == nil && len(warnings) == 0
}
