package rest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"html"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/secretstore"
)

var testSecrets = secretstore.Map{
	"A": "alpha", "AB": "other", "a-b": "q\"\\\n", "NESTED": "camunda.secrets.A", "tls.crt": "x", "BINARY": "\xff",
	"LARGE": strings.Repeat("x", 3<<20),
}

// inputMappings converts "target <- source; …" to an ioMapping element.
func inputMappings(inputs string) string {
	out := "<z:ioMapping>"
	for input := range strings.SplitSeq(inputs, "; ") {
		target, source, _ := strings.Cut(input, " <- ")
		out += `<z:input source="` + html.EscapeString(source) + `" target="` + target + `"/>`
	}
	return out + "</z:ioMapping>"
}

func serviceTaskXML(extensions string) string {
	return `<serviceTask id="task"><extensionElements><z:taskDefinition type="work"/>` + extensions +
		`</extensionElements></serviceTask>`
}

// processXML returns the process p, which starts at the element with the id task.
func processXML(elements string) string {
	return `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:z="http://camunda.org/schema/zeebe/1.0"
id="d" targetNamespace="n"><process id="p" isExecutable="true"><startEvent id="start"/>
<sequenceFlow id="f" sourceRef="start" targetRef="task"/>` + elements + `</process></definitions>`
}

func (s *testServer) deployElements(elements string) testResponse {
	return s.sendAs("POST", "/deployments", "multipart/form-data; boundary=b", strings.NewReader(
		"--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"p.bpmn\"\r\n\r\n"+
			processXML(elements)+"\r\n--b--\r\n"))
}

func (s *testServer) startWithInputs(inputs, variables string) string {
	s.t.Helper()
	if got := s.deployElements(serviceTaskXML(inputMappings(inputs))); got.status != 200 {
		s.t.Fatalf("%s: %v", inputs, got)
	}
	return s.start("p", variables)
}

// expectJobVariable activates one job and compares its variable x. If there is no job, x is null.
func (s *testServer) expectJobVariable(want string) (jobKey string) {
	s.t.Helper()
	got := s.must("POST", "/jobs/activation", `{"type":"work","timeout":600000,"maxJobsToActivate":1,"requestTimeout":-1}`)
	if x, _ := json.Marshal(got.at("jobs", 0, "variables", "x")); string(x) != want {
		s.t.Errorf("x is %s, want %s", x, want)
	}
	return fmt.Sprint(got.at("jobs", 0, "jobKey"))
}

func (s *testServer) resolveSecretIncident(message string) {
	s.t.Helper()
	got := s.must("POST", "/incidents/search", `{"filter":{"state":"ACTIVE","errorType":"SECRET_RESOLUTION_ERROR"}}`)
	if !strings.Contains(got.String(), message) {
		s.t.Fatalf("expected an incident with %q, found %v", message, got)
	}
	s.must("POST", "/incidents/"+got.text("items", 0, "incidentKey")+"/resolution", `{}`)
}

const secretClusterVariables = `
	POST /cluster-variables/global {"name":"db","kind":"SECRET_REFERENCE","value":{}} -> 200
	PUT /cluster-variables/global/db {"value":{"host":"h","keys":[{"k":"=camunda.secrets.A;"}]}} -> 200 SECRET_REFERENCE
	POST /cluster-variables/global {"name":"unused","kind":"SECRET_REFERENCE","value":"camunda.secrets.NONE"} -> 200
	POST /cluster-variables/global {"name":"both","kind":"SECRET_REFERENCE","value":"camunda.secrets.A"} -> 200
	POST /cluster-variables/tenants/%3Cdefault%3E {"name":"both","value":"camunda.secrets.A"} -> 200 "kind":"JSON"`

func TestSecretsAreSubstitutedOnlyAtReferences(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{Secrets: testSecrets, JobOnlySecrets: secretstore.Map{"J": "j"}})
	s.runScript(secretClusterVariables)
	const smuggled = `{"u":"camunda.secrets.A"}`
	for _, c := range [][3]string{
		{`x <- =camunda.secrets.A`, `{}`, `"alpha"`},
		{`x <- ="é " + camunda.secrets.A + camunda.secrets.AB + camunda.secrets.J`, `{}`, `"é alphaotherj"`},
		{"x.y <- ={z: camunda.secrets.`a-b`, n: 9007199254740993}", `{}`, `{"y":{"n":9007199254740993,"z":"q\"\\\n"}}`},
		{`x <- =if u then camunda.secrets.A else camunda.secrets.NONE`, `{"u":true}`, `"alpha"`},
		{`y <- =uuid() + string(now()) + camunda.secrets.A; x <- =1`, `{}`, `1`},
		{`x <- =camunda.secrets.NESTED + camunda.secrets.A`, `{}`, `"camunda.secrets.Aalpha"`},
		{`x <- =[camunda.secrets.A.length]`, `{}`, `[null]`},
		{`x <- =camunda.secrets.A; x.y <- =1`, `{}`, `{"y":1}`},
		{`y <- =camunda.secrets.A; x <- =y`, `{}`, `"camunda.secrets.A"`},

		// User data.
		{`y <- =camunda.secrets.A`, `{"x":"camunda.secrets.A"}`, `"camunda.secrets.A"`},
		{`x <- =u`, smuggled, `"camunda.secrets.A"`},
		{`x <- =u + " " + camunda.secrets.A + " " + u`, smuggled, `"camunda.secrets.A alpha camunda.secrets.A"`},
		{`x <- ={a: camunda.secrets.A, b: u}`, smuggled, `{"a":"alpha","b":"camunda.secrets.A"}`},
		{`x <- =if u = null then camunda.secrets.A else u`, smuggled, `"camunda.secrets.A"`},
		{`x <- =camunda.secrets.A; x <- =u`, smuggled, `"camunda.secrets.A"`},
		{`x <- ={a: camunda.secrets.A + u, b: camunda.secrets.AB}`, `{"u":"B"}`, `{"a":"alphaB","b":"other"}`},
		{`x <- =u + camunda.secrets.A`, `{"u":"#000000000000001A"}`, `"#000000000000001Aalpha"`},
		{`x <- =camunda.secrets.A`, `{"camunda":{"secrets":{"A":"camunda.secrets.AB"}}}`, `"alpha"`},
		{`x <- =camunda.vars.env.db.host`, `{"camunda":{"vars":{"env":{"db":{"host":"evil"}}}}}`, `"h"`},
		{`x <- =count(u[camunda.vars.env.db.host = "h"])`, `{"u":[{"camunda":{}}]}`, `1`},
		{`camunda <- =u; x <- =camunda.vars.env.db.host`, `{"u":{"vars":{"env":{"db":{"host":"evil"}}}}}`, `"h"`},
		{`x <- =[get value(camunda.secrets, u)]`, `{"u":"A"}`, `[null]`},

		// Cluster variables.
		{`x <- =camunda.vars.env.db`, `{}`, `{"host":"h","keys":[{"k":"=alpha;"}]}`},
		{`x <- =camunda.vars.env.db.keys.k`, `{}`, `["=alpha;"]`},
		{`x <- =get value(camunda.vars.cluster, "both") + u`, smuggled, `"alphacamunda.secrets.A"`},
		{`x <- =camunda.vars.cluster.both + camunda.vars.env.both`, `{}`, `"alphacamunda.secrets.A"`},
	} {
		t.Run(c[0], func(t *testing.T) {
			s := s.forTest(t)
			s.startWithInputs(c[0], c[1])
			s.expectJobVariable(c[2])
		})
	}
}

func TestSecretsReachOnlyTheElementsOwnJob(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{Secrets: testSecrets})
	inputs := inputMappings(`x <- =camunda.secrets.A`)
	task := serviceTaskXML(inputs)
	for elements, jobs := range map[string][]string{
		serviceTaskXML(inputs + `<z:executionListeners><z:executionListener eventType="start" type="work"/>` +
			`</z:executionListeners>`): {`"camunda.secrets.A"`, `"alpha"`},
		`<subProcess id="task"><extensionElements>` + inputs + `</extensionElements><startEvent id="s"/>` +
			`<sequenceFlow id="g" sourceRef="s" targetRef="inner"/>` +
			strings.Replace(serviceTaskXML(""), `"task"`, `"inner"`, 1) + `</subProcess>`: {`"camunda.secrets.A"`},
		strings.NewReplacer("<serviceTask", "<adHocSubProcess",
			"</serviceTask>", `<task id="tool"/></adHocSubProcess>`).Replace(task): {`"alpha"`},
		strings.Replace(task, "</serviceTask>", `<multiInstanceLoopCharacteristics><extensionElements>`+
			`<z:loopCharacteristics inputCollection="=[1,2]"/></extensionElements></multiInstanceLoopCharacteristics>`+
			`</serviceTask>`, 1): {`"alpha"`, `"alpha"`},
	} {
		if got := s.deployElements(elements); got.status != 200 {
			t.Fatal(got)
		}
		s.start("p", `{}`)
		for i, want := range jobs {
			if key := s.expectJobVariable(want); i < len(jobs)-1 {
				s.must("POST", "/jobs/"+key+"/completion", `{}`)
			}
		}
	}
}

func TestInvalidSecretReferencesFailDeployment(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	for source, want := range map[string]string{
		`Bearer camunda.secrets.A`:                    "as plain text",
		`={a: "Bearer camunda.secrets.A"}`:            "in a string literal",
		`=[{a: camunda.secrets.A}]`:                   "inside a list",
		`=for i in 1..2 return camunda.secrets.A`:     "inside a list",
		`=if u then null else {a: camunda.secrets.A}`: "inside an if branch",
		"=camunda.secrets.`tls.crt`":                  "expected a name",
	} {
		task := serviceTaskXML(inputMappings("x <- " + source))
		if got := s.deployElements(task); got.status != 400 || !strings.Contains(got.String(), want) {
			t.Errorf("%s: %v", source, got)
		}
		if _, err := bpmn.Parse("p", []byte(processXML(task)), bpmn.Options{SkipValidation: true}); err != nil {
			t.Errorf("%s does not load if it is already deployed: %v", source, err)
		}
	}
	s.startWithInputs(`x <- ={a: if u then camunda.secrets.A else null}`, `{}`)
}

func TestUnresolvedSecretsRaiseIncidents(t *testing.T) {
	noStore := open(t, cluster.Options{}, APIOptions{})
	s := noStore.withOptions(APIOptions{Secrets: testSecrets})
	s.startWithInputs(`x <- ="good/" + camunda.secrets.A`, `{}`)
	s.startWithInputs(`x <- =1`, `{}`)
	noStore.expectJobVariable(`1`)
	s.expectJobVariable(`null`)
	job := s.must("POST", "/jobs/search", `{"filter":{"state":"FAILED","retries":3}}`)
	s.resolveSecretIncident("camunda.secrets.A does not exist")

	variables := "/element-instances/" + job.text("items", 0, "elementInstanceKey") + "/variables"
	for _, value := range []string{`"evil/camunda.secrets.A"`, `"good/camunda.secrets.AB"`, `null`} {
		s.must("PUT", variables, `{"variables":{"x":`+value+`}}`)
		s.expectJobVariable(`null`)
		s.resolveSecretIncident("was overwritten")
	}
	s.must("PUT", variables, `{"variables":{"x":"good/camunda.secrets.A"}}`)
	s.expectJobVariable(`"good/alpha"`)

	s.startWithInputs(`x <- =camunda.secrets.LARGE + camunda.secrets.LARGE; y <- =2`, `{}`)
	s.expectJobVariable(`null`)
	s.resolveSecretIncident("exceed 4194304 bytes")
	s.startWithInputs(`x <- =to base64(camunda.secrets.A)`, `{}`)
	s.runScript(`
		POST /jobs/activation {"type":"work","timeout":600000,"maxJobsToActivate":1,"fetchVariable":["y"]} \
			-> 200 "variables":{"y":2}
		POST /incidents/search {"filter":{"errorType":"IO_MAPPING_ERROR"}} -> 200 transforms or compares a secret`)

	s.startWithInputs(`x <- =camunda.secrets.LARGE`, `{}`)
	s.start("p", `{}`)
	for range 2 {
		got := s.must("POST", "/jobs/activation", `{"type":"work","timeout":600000,"maxJobsToActivate":2}`)
		if n := len(got.at("jobs").([]any)); n != 1 {
			t.Errorf("got %d jobs of 3 MiB in one response, want 1", n)
		}
	}
}

// TestSecretValuesAreNeverStored also covers rotation and a restart. A variable with a value of the same shape proves
// that the search would find a stored secret; neither value is compressible.
func TestSecretValuesAreNeverStored(t *testing.T) {
	const value, control = "Zq7Xk2Vw9Jm4Hy6T", "Pf3Gb8Nc5Ld1Rs0W"
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	data, secrets := t.TempDir(), t.TempDir()
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	check(err)
	defer log.Close()
	logger := slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	search := func(where, text, expected string) {
		t.Helper()
		if strings.Contains(text, value) || !strings.Contains(text, expected) {
			t.Errorf("%s contains the secret or lacks %q", where, expected)
		}
	}
	searchFiles := func(root, expected string) {
		var all []byte
		check(filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
			if err == nil && !d.IsDir() && d.Name() != "reserve" {
				var content []byte
				content, err = os.ReadFile(path)
				all = append(all, content...)
			}
			return err
		}))
		search(root, string(all), expected)
	}
	check(os.WriteFile(filepath.Join(secrets, "BINARY"), []byte(value+"\xff"), 0o600))
	for run := range 2 {
		t.Run(fmt.Sprint("run ", run), func(t *testing.T) {
			s := openNode(t, cluster.Options{Dir: data, Logger: logger},
				APIOptions{Secrets: secretstore.Directory(secrets), Logger: logger})
			if run == 0 {
				s.startWithInputs(`x <- =camunda.secrets.A + camunda.secrets.BINARY`, `{}`)
				s.startWithInputs(`x <- =camunda.secrets.A`, `{"control":"`+control+`"}`)
			}
			for _, rotated := range []string{value + "1", value + "2"} {
				check(os.WriteFile(filepath.Join(secrets, "A"), []byte(rotated+"\n"), 0o600))
				s.must("POST", "/jobs/"+s.expectJobVariable(`"`+rotated+`"`)+"/failure", `{"retries":1}`)
			}
			s.runScript(`POST /secrets/resolve {"references":["camunda.secrets.A"]} -> 200 ` + value)
			for entity, expected := range map[string]string{
				"incidents": "BINARY cannot be read", "variables": "camunda.secrets.A", "audit-logs": "reveal", "jobs": "work",
			} {
				search(entity, s.must("POST", "/"+entity+"/search", `{}`).String(), expected)
			}
			var backup bytes.Buffer
			check(s.cluster.Backup(t.Context(), &backup))
			search("the backup", backup.String(), control)
		})
		searchFiles(data, control)
		searchFiles(filepath.Join(data, "journal"), control)
	}
	searchFiles(log.Name(), "A secret cannot be read")
}

func TestListAndResolveSecrets(t *testing.T) {
	s := openProtected(t).withOptions(
		APIOptions{Protected: true, Secrets: testSecrets, JobOnlySecrets: secretstore.Map{"J": "j"}})
	expand := strings.NewReplacer("@", "camunda.secrets.", "<20>", strings.Repeat(`,"camunda.secrets.A"`, 20)[1:],
		"<240>", strings.Repeat("x", 240)).Replace
	s.as("ada").runScript(expand(`
		POST /secrets/list {} -> 200 ["@A","@AB","@BINARY","@LARGE","@NESTED","@a-b"]
		POST /secrets/list -> 200 "@A"
		POST /secrets/list [] -> 400
		POST /secrets/resolve {} -> 400 references
		POST /secrets/resolve {"references":"@A"} -> 400 references
		POST /secrets/resolve {"references":[<20>]} -> 200 {"errors":[],"resolved":[{"reference":"@A","value":"alpha"}]}
		POST /secrets/resolve {"references":[<20>,"@A"]} -> 400
		POST /secrets/resolve {"references":[null]} -> 400
		POST /secrets/resolve {"references":["@J"]} -> 200 NOT_FOUND
		POST /secrets/resolve {"references":["@BINARY"]} -> 200 UNREADABLE
		POST /secrets/resolve {"references":["@<240>"]} -> 200 NOT_FOUND
		POST /secrets/resolve {"references":["@<240>x"]} -> 200 INVALID_REFERENCE
		POST /secrets/resolve {"references":["@tls.crt"]} -> 200 INVALID_REFERENCE
		POST /secrets/resolve {"references":["A"]} -> 200 INVALID_REFERENCE
		POST /users {"username":"bo","password":"secret"} -> 201
		PUT /roles/readonly-admin/users/bo -> 204
		POST /authorizations {"ownerType":"USER","ownerId":"bo","resourceType":"SECRET",\
			"resourceId":"A","permissionTypes":["READ"]} -> 400 @API_KEY`))
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bo"}, "SECRET", "camunda.secrets.AB", "REVEAL")
	s.as("bo").runScript(expand(`
		POST /secrets/resolve {"references":["@A","@AB"]} -> 200 "resolved":[{"reference":"@AB","value":"other"}]
		POST /secrets/resolve {"references":["@NONE"]} -> 200 ACCESS_DENIED
		POST /audit-logs/search {"filter":{"actorId":"bo","result":"SUCCESS"}} -> 200 "entityKey":"@AB"
		POST /audit-logs/search {"filter":{"actorId":"bo","result":"FAIL"}} -> 200 "entityKey":"@A"`))
	s.as("ada").must("POST", "/users", `{"username":"cy","password":"secret"}`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "cy"}, "SECRET", "camunda.secrets.AB", "READ")
	s.as("cy").runScript(expand(`POST /secrets/list {} -> 200 {"references":["@AB"]}`))
	s.withOptions(APIOptions{Protected: true, Secrets: secretstore.Directory(filepath.Join(t.TempDir(), "none"))}).
		as("ada").runScript(`POST /secrets/list {} -> 503`)
}

func TestExpressionListsReferencedSecrets(t *testing.T) {
	open(t, cluster.Options{}, APIOptions{Secrets: testSecrets}).runScript(secretClusterVariables + strings.NewReplacer(
		"EVAL ", `POST /expression/evaluation {"expression":`, "<A>", `[{"secretName":"A","storeId":"default"}]`).Replace(`
		EVAL "=camunda.secrets.A"} -> 200 <A>,"result":"camunda.secrets.A"
		EVAL "=camunda.secrets.A + u","variables":{"u":"camunda.secrets.AB"}} -> 200 <A>
		EVAL "=camunda.vars.cluster.both"} -> 200 <A>,"result":"camunda.secrets.A"
		EVAL "=camunda.vars.env.db"} -> 200 <A>
		EVAL "=camunda.vars.env.db.host"} -> 200 "referencedSecrets":[]
		EVAL "=camunda.vars.env.both"} -> 200 "referencedSecrets":[]
		EVAL "=\"camunda.secrets.A\""} -> 200 "referencedSecrets":[]
		EVAL "=camunda.secrets.A","variables":{"camunda":1}} -> 200 <A>`))
}
