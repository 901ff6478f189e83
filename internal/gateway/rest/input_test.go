package rest

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"log/slog"
	"mime/multipart"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/tutti-io/tutti/internal/cluster"
)

const (
	inputProcess = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
		xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"><process id="p" name="Prüfung" isExecutable="true">
		<startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="t"/>
		<serviceTask id="t"><extensionElements><zeebe:taskDefinition type="work"/>
		<zeebe:ioMapping><zeebe:input source="=from json(text)" target="parsed"/></zeebe:ioMapping>
		</extensionElements></serviceTask></process></definitions>`
	inputDecision = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="all" name="n" namespace="n">
		<decision id="d" name="n"><literalExpression><text>1</text></literalExpression></decision></definitions>`
)

// deployFiles deploys pairs of a file name and its content.
func (s *testServer) deployFiles(pairs ...string) testResponse {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for pair := range slices.Chunk(pairs, 2) {
		part, _ := form.CreateFormFile("resources", pair[0])
		_, _ = io.WriteString(part, pair[1])
	}
	_ = form.Close()
	return s.sendAs("POST", "/deployments", form.FormDataContentType(), &body)
}

func TestVariablesAndFiltersAreNormalized(t *testing.T) {
	const (
		sent   = `{"z": "Z\u00fcrich \u0026 a\/b", "a": [1.50, 2]}`
		stored = `{"z":"Zürich & a/b","a":[1.50,2]}`
	)
	s := open(t, cluster.Options{}, APIOptions{})
	s.expect(s.deployFiles("p.bpmn", inputProcess), 200)
	key := s.start("p", fmt.Sprintf(`{"started": %s, "text": %q}`, sent, sent))
	s.must("PUT", "/element-instances/"+key+"/variables", `{"variables":{"set":`+sent+`}}`)
	s.complete(s.activateJob("work"), `{"variables":{"completed":`+sent+`}}`)
	s.must("POST", "/cluster-variables/global", `{"name":"global","value":`+sent+`}`)
	for _, filter := range []string{
		strconv.Quote(stored), strconv.Quote(sent), fmt.Sprintf(`{"$in":["x",%q]}`, sent), `{"$like":"*ü* & a/b*"}`,
	} {
		s.expect(s.send("POST", "/cluster-variables/search", `{"filter":{"value":`+filter+`}}`), 200, `"totalItems":1`)
		for _, name := range []string{"started", "parsed", "set", "completed"} {
			variable := fmt.Sprintf(`{"name":%q,"value":%s}`, name, filter)
			found := s.must("POST", "/variables/search", `{"filter":`+variable+`}`)
			if got := found.text("items", 0, "value"); got != stored {
				t.Errorf("%s: got %q, want %q", variable, got, stored)
			}
			s.expect(s.send("POST", "/process-instances/search", `{"filter":{"variables":[`+variable+`]}}`), 200, key)
		}
	}
}

func TestDeploymentOrder(t *testing.T) {
	got := open(t, cluster.Options{}, APIOptions{}).deployFiles("d.dmn", inputDecision, "p.bpmn", inputProcess)
	for i, kind := range []string{"processDefinition", "decisionDefinition", "decisionRequirements"} {
		if got.text("deployments", i, kind, kind+"Key") == "" {
			t.Errorf("entry %d is not a %s: %v", i, kind, got)
		}
	}
}

func TestModelsNeedTheirFileExtension(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.expect(s.deployFiles("blob", inputProcess), 400, "does not end in .bpmn")
	s.expect(s.deployFiles("rates-1.2", inputDecision), 400, "does not end in .dmn")
	s.expect(s.deployFiles("blob", `<definitions xmlns="http://schemas.xmlsoap.org/wsdl/"/>`, "notes", "text"), 200)
}

func TestUTF16ModelIsDeployedAndServedAsUTF8(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	model, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune("\uFEFF"+inputProcess)))
	key := s.deployFiles("p.bpmn", string(model)).text("deployments", 0, "processDefinition", "processDefinitionKey")
	s.expect(s.send("GET", "/process-definitions/"+key+"/xml", ""), 200, "Prüfung")
}

func TestIncidentListsEachWarningOnce(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.expect(s.deployFiles("p.bpmn", strings.Replace(inputProcess, `"work"`, `"=[a, b, a, b]"`, 1)), 200)
	s.start("p", "{}")
	message := s.must("POST", "/incidents/search", "{}").text("items", 0, "errorMessage")
	if strings.Count(message, "'a'") != 1 || strings.Count(message, "'b'") != 1 {
		t.Errorf("want one warning for each missing variable, got %s", message)
	}
}

func TestExpressionWithoutEqualsSignIsALiteral(t *testing.T) {
	open(t, cluster.Options{}, APIOptions{}).runScript(`
		POST /expression/evaluation {"expression":"1+1"} -> 200 "result":"1+1"
		POST /expression/evaluation {"expression":"=1+1"} -> 200 "result":2`)
}

func TestDeploymentWarningsAreLogged(t *testing.T) {
	var log bytes.Buffer
	s := open(t, cluster.Options{}, APIOptions{Logger: slog.New(slog.NewTextHandler(&log, nil))})
	s.expect(s.deployFiles("p.bpmn", strings.ReplaceAll(inputProcess, "ioMapping", "ioMaping")), 200)
	if !strings.Contains(log.String(), "zeebe:ioMaping: the extension is unknown") {
		t.Errorf("the log lacks the warning: %s", &log)
	}
}
