package engine_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
)

// The matrix runs one calculation through every combination of activity type, loop, mappings, listeners and enclosing
// scope. Expected values are computed by matrixCase.expected from the documented rules, without the engine.
//
//	input mappings    half = base / 2; offset = half + item
//	start listener    bonus = 1000
//	the activity      item * 10 + offset + bonus, stored in raw if there are output mappings, else in result
//	output mappings   result.doubled = raw * 2; result.total = result.doubled + 1
//	end listener      result = {audited: result}
//	multi-instance    item runs over items; each result is collected in results
//
// A parallel branch changes the variable "other" while the activity runs. A probe task after the activity records the
// variables that it sees.

// matrixActivities are model fragments for the activity "a". ATTRS stands for its loop, mappings and listeners, and OUT
// for its result variable. GUARD makes the activation fail while offset is null.
var matrixActivities = []matrixFragment{
	{"service", `service a type="GUARD \"work\"" ATTRS`},
	{"send", `send a type="GUARD \"work\"" ATTRS`},
	{"user", `user a groups="GUARD [\"clerks\"]" ATTRS`},
	{"userJob", `user a job groups="GUARD [\"clerks\"]" ATTRS`},
	{"script", `script a expr="=item * 10 + assert(offset, offset != null) + bonus" result=OUT ATTRS`},
	{"rule", `rule a decision="GUARD \"calculate\"" result=OUT ATTRS`},
	{"receive", `receive a message=answer key="GUARD item" ATTRS`},
	{"call", `call a process="GUARD \"worker\"" ATTRS`},
	{"subProcess", `sub a in.raw="=null" ATTRS {
		start a1 -> service a2 type=work -> end a3
		eventsub a4 {
			start a5 timer="GUARD \"P1D\"" -> end a6
		}
	}`},
	{"adHoc", `adhoc a in.raw="=null" active="GUARD [\"a1\"]" ATTRS {
		service a1 type=work
	}`},
}

// matrixScopes are model fragments that follow the process's fork. BODY stands for the activity and the probe.
var matrixScopes = []matrixFragment{
	{"process", `BODY -> end last`},
	{"subProcess", "sub o {\nstart o1 -> BODY -> end last\n}"},
	{"localVariables", "sub o in.result==null in.results==null {\nstart o1 -> BODY -> end last\n}"},
	{"multiInstance", "sub o each==[1] {\nstart o1 -> BODY -> end last\n}"},
	{"eventSubProcess",
		"throw o2 escalation=e\neventsub o {\nstart o1 escalation=e non-interrupting -> BODY -> end last\n}"},
	{"adHoc", `adhoc o active="=[\"o1\"]" {` + "\ntask o1 -> BODY -> task last\n}"},
	{"calledProcess", "call o process=outer\nprocess outer\nstart o1 -> BODY -> end last"},
}

const matrixDecision = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n">
<decision id="calculate" name="c"><literalExpression id="l"><text>item * 10 + offset + bonus</text></literalExpression>
</decision></definitions>`

type matrixFragment struct{ name, text string }

// object is a decoded JSON object.
type object = map[string]any

type matrixCase struct {
	activity, scope            matrixFragment
	loop                       string // "plain", "sequential" or "parallel"
	inputs, outputs, listeners bool
	wrapper                    string // "sub" or "call" wraps the whole activity; empty for none
}

func matrixCases() (cases []matrixCase) {
	for _, activity := range matrixActivities {
		for _, scope := range matrixScopes {
			for _, loop := range []string{"plain", "sequential", "parallel"} {
				for bits := range 8 {
					cases = append(cases, matrixCase{activity: activity, scope: scope, loop: loop,
						inputs: bits&1 != 0, outputs: bits&2 != 0, listeners: bits&4 != 0})
				}
			}
		}
	}
	return cases
}

func (c matrixCase) String() string {
	return fmt.Sprintf("%s/%s/%s/inputs=%t,outputs=%t,listeners=%t",
		c.activity.name, c.scope.name, c.loop, c.inputs, c.outputs, c.listeners)
}

func (c matrixCase) resultVariable() string {
	if c.outputs {
		return "raw"
	}
	return "result"
}

// model returns the processes of the case in the language of modelXML.
func (c matrixCase) model() string {
	attrs := ""
	if c.loop != "plain" {
		attrs += ` each==items as=item collect=results value==result ` + c.loop
	}
	if c.inputs {
		attrs += ` in.half="=base / 2" in.offset="=half + item"`
	}
	if c.outputs {
		attrs += ` out.result.doubled="=raw * 2" out.result.total="=result.doubled + 1"`
	}
	if c.listeners {
		attrs += ` on.start=before on.end=after`
	}
	activity := strings.NewReplacer("ATTRS", attrs, "OUT", c.resultVariable(),
		"GUARD", "=if offset = null then null else").Replace(c.activity.text)
	called := "process worker\nstart k1 -> service k2 type=work -> end k3\n"
	switch c.wrapper {
	case "sub":
		activity = "sub w {\nstart w1 -> " + activity + " -> end w2\n}"
	case "call":
		called += "process wrapper\nstart w1 -> " + activity + " -> end w2\n"
		activity = "call w process=wrapper"
	}
	return called + "process p\nstart s -> parallel fork -> service side type=side\nfork -> " +
		strings.Replace(c.scope.text, "BODY", activity+" -> service probe type=probe", 1)
}

func matrixStartVariables() object {
	return object{"item": 7, "items": []int{1, 2, 3}, "base": 200, "offset": 0, "bonus": 0, "other": "old"}
}

// matrixOutcome is what a run of a case is judged by.
type matrixOutcome struct {
	State     string // of the root process instance
	Variables object // of the root process instance at its end
	Probed    object // visible after the activity
}

func (c matrixCase) expectedResult(item int) any {
	number := item * 10
	if c.inputs {
		number += 100 + item
	}
	if c.listeners {
		number += 1000
	}
	var result any = number
	if c.outputs {
		result = object{"doubled": number * 2, "total": number*2 + 1}
	}
	if c.listeners {
		result = object{"audited": result}
	}
	return result
}

func (c matrixCase) expected() matrixOutcome {
	written := object{"result": c.expectedResult(7)}
	if c.loop != "plain" {
		written = object{"results": []any{c.expectedResult(1), c.expectedResult(2), c.expectedResult(3)}}
	}
	final := matrixStartVariables()
	final["other"] = "new"
	probed := maps.Clone(final)
	switch c.scope.name {
	case "localVariables":
		probed["result"], probed["results"] = nil, nil
	case "multiInstance":
		probed["loopCounter"] = 1
	case "calledProcess":
		probed["other"] = "old" // its copy was made before the parallel branch ran
	}
	maps.Copy(probed, written)
	if c.scope.name != "localVariables" {
		maps.Copy(final, written)
	}
	return matrixOutcome{engine.StateCompleted, final, probed}
}

func TestMatrix(t *testing.T) {
	for _, c := range matrixCases() {
		t.Run(c.String(), func(t *testing.T) {
			r := newMatrixRun(t, c)
			r.start(matrixStartVariables())
			r.finishAndExpect(c.expected())
		})
	}
}
