package tuttitest

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/big"
	"slices"
	"strings"
)

// mockPrefix starts the resource name of every generated model.
const mockPrefix = "mock-"

// DecisionMock replaces a decision. It is deployed as a new version, so it only affects references bound to the latest
// version.
type DecisionMock struct {
	c  *Cluster
	id string
}

// OnDecision creates a mock for a decision.
func (c *Cluster) OnDecision(decisionID string) *DecisionMock {
	return &DecisionMock{c, decisionID}
}

// Returns sets the decision's result to a JSON-encodable value.
func (s *DecisionMock) Returns(value any) {
	s.c.t.Helper()
	text, err := feelLiteral(value)
	if err != nil {
		s.c.t.Fatalf("the result of decision %s: %v", s.id, err)
	}
	s.Computes(text)
}

// Computes sets a FEEL expression that computes the result.
func (s *DecisionMock) Computes(expression string) {
	s.c.t.Helper()
	s.c.DeployText(mockPrefix+fileName(s.id)+".dmn", fmt.Sprintf(`<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="mock-%[1]s" name="mock" namespace="http://tutti.io/mock">
  <decision id="%[1]s" name="%[1]s"><variable id="mockResult" name="result"/>
    <literalExpression id="mockExpression"><text>%[2]s</text></literalExpression>
  </decision>
</definitions>`, escapeXML(s.id), escapeXML(strings.TrimPrefix(strings.TrimSpace(expression), "="))))
}

// ProcessMock replaces a called process. It is deployed as a new version, so it only affects references bound to the
// latest version.
type ProcessMock struct {
	c  *Cluster
	id string
}

// OnProcess creates a mock for a process.
func (c *Cluster) OnProcess(processID string) *ProcessMock { return &ProcessMock{c, processID} }

// Completes makes the process complete immediately. variables may be nil.
func (s *ProcessMock) Completes(variables any) {
	s.c.t.Helper()
	raw, err := rawVariables(s.c.vars(variables))
	if err != nil {
		s.c.t.Fatalf("the variables of process %s: %v", s.id, err)
	}
	var outputs strings.Builder
	for _, name := range slices.Sorted(maps.Keys(raw)) {
		text, err := feelLiteral(raw[name])
		if err != nil {
			s.c.t.Fatalf("the variable %s of process %s: %v", name, s.id, err)
		}
		fmt.Fprintf(&outputs, `<zeebe:output source="%s" target="%s"/>`, escapeXML("= "+text), escapeXML(name))
	}
	result := `<task id="result"/>`
	if len(raw) > 0 { // its mappings keep the script's own result inside
		result = `<scriptTask id="result"><extensionElements><zeebe:script expression="= null" resultVariable="result"/>` +
			`<zeebe:ioMapping>` +
			outputs.String() + `</zeebe:ioMapping></extensionElements></scriptTask>`
	}
	s.deploy(result + `<sequenceFlow id="out" sourceRef="result" targetRef="end"/><endEvent id="end"/>`)
}

// Throws makes the process throw a BPMN error immediately.
func (s *ProcessMock) Throws(code string) {
	s.c.t.Helper()
	s.deploy(`<endEvent id="result"><errorEventDefinition id="thrown" errorRef="error"/></endEvent>`,
		`<error id="error" errorCode="`+escapeXML(code)+`"/>`)
}

// deploy deploys a process whose start event leads to the element "result" in body.
func (s *ProcessMock) deploy(body string, rootElements ...string) {
	s.c.t.Helper()
	s.c.DeployText(mockPrefix+fileName(s.id)+".bpmn", fmt.Sprintf(`<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="mock" targetNamespace="http://tutti.io/mock">
  %s
  <process id="%s" isExecutable="true"><startEvent id="start"/>
  <sequenceFlow id="in" sourceRef="start" targetRef="result"/>%s</process>
</definitions>`, strings.Join(rootElements, ""), escapeXML(s.id), body))
}

// feelLiteral formats value as FEEL: like JSON, but without exponents.
func feelLiteral(value any) (string, error) {
	text, err := json.Marshal(value)
	if err != nil {
		return "", err
	}
	v, err := decodeJSON(text)
	if err != nil {
		return "", err
	}
	return feelText(v)
}

func feelText(v any) (string, error) {
	var parts []string
	switch x := v.(type) {
	case json.Number:
		f, _, err := big.ParseFloat(string(x), 10, 200, big.ToNearestEven)
		if err != nil || f.IsInf() {
			return "", fmt.Errorf("the number %s is too large", x)
		}
		if !strings.ContainsAny(string(x), "eE") {
			return string(x), nil
		}
		return f.Text('f', -1), nil
	case []any:
		for _, item := range x {
			text, err := feelText(item)
			if err != nil {
				return "", err
			}
			parts = append(parts, text)
		}
		return "[" + strings.Join(parts, ", ") + "]", nil
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(x)) {
			text, err := feelText(x[name])
			if err != nil {
				return "", err
			}
			parts = append(parts, quote(name)+": "+text)
		}
		return "{" + strings.Join(parts, ", ") + "}", nil
	case string:
		return quote(x), nil
	}
	if v == nil {
		return "null", nil
	}
	return fmt.Sprint(v), nil // true, false
}

// quote returns a string literal that is valid in JSON and FEEL.
func quote(text string) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(text) // cannot fail for a string
	return strings.TrimSpace(b.String())
}

var xmlEscaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;", "\n", "&#10;", "\t", "&#9;")

func escapeXML(text string) string { return xmlEscaper.Replace(text) }

// fileName replaces the characters of id that are invalid in file names.
func fileName(id string) string {
	return strings.Map(func(r rune) rune {
		if r == '/' || r == '\\' || r < ' ' {
			return '_'
		}
		return r
	}, id)
}
