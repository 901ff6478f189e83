package rest

import (
	"compress/gzip"
	"encoding/csv"
	"encoding/xml"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

func (s *testServer) download(path string) *httptest.ResponseRecorder {
	api, response := NewAPI(s.cluster, APIOptions{}), httptest.NewRecorder()
	Downloads(api, "/export", New(Options{Handlers: api.Handlers(), Middleware: api.Authenticate})).
		ServeHTTP(response, httptest.NewRequest("GET", "/export"+path, nil))
	return response
}

// downloadCSV returns the named columns of each row, joined with "|".
func (s *testServer) downloadCSV(path string, columns ...string) (rows []string) {
	s.t.Helper()
	response := s.download(path)
	records, err := csv.NewReader(strings.NewReader(response.Body.String())).ReadAll()
	if response.Code != 200 || err != nil {
		s.t.Fatalf("%s: %d %.300s, %v", path, response.Code, response.Body, err)
	}
	for _, record := range records[1:] {
		var cells []string
		for _, column := range columns {
			cells = append(cells, record[slices.Index(records[0], column)])
		}
		rows = append(rows, strings.Join(cells, "|"))
	}
	return rows
}

const reviewProcess = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
	xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t"><process id="review" isExecutable="true">
	<startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="fork"/><parallelGateway id="fork"/>
	<sequenceFlow id="b" sourceRef="fork" targetRef="check"/><sequenceFlow id="c" sourceRef="fork" targetRef="wait"/>
	<userTask id="check" name="Check &amp; sign"><extensionElements>
		<zeebe:userTask/><zeebe:assignmentDefinition assignee="ada"/></extensionElements></userTask>
	<serviceTask id="wait"><extensionElements><zeebe:taskDefinition type="never"/></extensionElements></serviceTask>
	</process></definitions>`

func TestEventLogs(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deployFiles("review.bpmn", reviewProcess)
	s.must("PUT", "/clock", `{"timestamp":1893456000000}`) // 2030-01-01
	key := s.start("review", `{"region":"=1+1","amount":-2.5}`)
	s.must("PUT", "/clock", `{"timestamp":1893456060000}`)
	s.must("POST", "/user-tasks/"+s.taskOf(key)+"/completion", `{}`)
	s.must("PUT", "/clock", `{"timestamp":1893456120000}`)
	s.must("POST", "/process-instances/"+key+"/cancellation", `{}`)

	got := s.downloadCSV("/event-log?process=review&format=csv&variable=region&variable=amount", "concept:name",
		"start_timestamp", "time:timestamp", "org:resource", "case:variable:region", "case:variable:amount")
	if slices.Sort(got); !slices.Equal(got, []string{
		"Check & sign|2030-01-01T00:00:00.000Z|2030-01-01T00:01:00.000Z|ada|'=1+1|-2.5",
		"start|2030-01-01T00:00:00.000Z|2030-01-01T00:00:00.000Z||'=1+1|-2.5",
		"wait|2030-01-01T00:00:00.000Z|2030-01-01T00:02:00.000Z||'=1+1|-2.5",
	}) {
		t.Errorf("the CSV rows are %q", got)
	}

	type attribute struct {
		Value string `xml:"value,attr"`
	}
	var log struct {
		Amount attribute `xml:"trace>float"`
		Events []struct {
			Strings []attribute `xml:"string"`
		} `xml:"trace>event"`
	}
	content, err := gzip.NewReader(s.download("/event-log?process=review&format=xes").Body)
	if err == nil {
		err = xml.NewDecoder(content).Decode(&log)
	}
	var transitions []string
	for _, event := range log.Events {
		transitions = append(transitions, event.Strings[2].Value)
	}
	if fmt.Sprint(transitions) != "[start complete start start complete ate_abort]" || log.Amount.Value != "-2.5" {
		t.Errorf("the XES log is %+v, %v", log, err)
	}
}

func TestDownloadsCoverAllPagesAndWholeValues(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 5}, APIOptions{}) // the keys of partition 5 have one more digit
	s.deployFiles("review.bpmn", reviewProcess)
	long := strings.Repeat("x", 20_000)
	first := s.start("review", `{"n":"`+long+`"}`)
	want := []string{first + "|" + long}
	for n := range 1005 {
		want = append(want, fmt.Sprint(s.start("review", fmt.Sprintf(`{"n":%d}`, n)), "|", n))
	}
	slices.Sort(want)
	for _, got := range [][]string{
		s.downloadCSV("/list?operation=searchProcessInstances&variable=n", "processInstanceKey", "variable:n"),
		s.downloadCSV("/event-log?process=review&format=csv&variable=n", "case:concept:name", "case:variable:n"),
	} {
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("got %d rows that differ from the %d instances", len(got), len(want))
		}
	}
	filter := url.QueryEscape(`{"processInstanceKey":"` + first + `"}`)
	got := s.downloadCSV("/list?operation=searchVariables&filter="+filter, "value")
	if !slices.Equal(got, []string{`"` + long + `"`}) {
		t.Errorf("the variable was exported as %.50q", got)
	}
}

func TestItemsWithoutInstanceHaveEmptyVariableColumns(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deployFiles("mail.bpmn", `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
		xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
		<message id="m" name="mail"/><message id="r" name="reply">
			<extensionElements><zeebe:subscription correlationKey="=n"/></extensionElements></message>
		<process id="mail" isExecutable="true">
		<startEvent id="received"><messageEventDefinition messageRef="m"/></startEvent>
		<startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="wait"/>
		<receiveTask id="wait" messageRef="r"/></process></definitions>`)
	expectRows := func(want ...string) {
		t.Helper()
		got := s.downloadCSV("/list?operation=searchMessageSubscriptions&variable=n", "messageName", "variable:n")
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	expectRows("mail|")
	s.start("mail", `{"n":7}`)
	expectRows("mail|", "reply|7")
}

func TestOnlySearchesCanBeDownloaded(t *testing.T) {
	for _, op := range contract.Operations {
		isSearch, canDownload := strings.HasSuffix(op.Path, "/search"), len(searchColumns()[op.ID]) > 0
		if (isSearch && !strings.HasPrefix(op.Path, contract.TuttiBase+"/")) != canDownload &&
			!strings.Contains(op.Path, "/statistics/") {
			t.Errorf("%s can be downloaded: %t", op.ID, canDownload)
		}
	}
	s := open(t, cluster.Options{}, APIOptions{})
	s.deployFiles("review.bpmn", strings.Replace(reviewProcess, `"review"`, `"p"`, 1))
	for path, want := range map[string]string{
		"/analyzed-instances":                                  "must have a selection",
		`/analyzed-instances?request={"selection":{}}`:         "process",
		"/list?operation=createUser":                           "must be a search",
		"/list?operation=searchUsersForGroup":                  "groupId",
		`/list?operation=searchJobs&filter={"colour":1}`:       "colour",
		`/list?operation=searchJobs&filter={},"type":"a"}`:     "text after",
		"/list?operation=searchUsers&variable=a":               "process instances",
		"/list?operation=searchJobs&like=a":                    "like is unknown",
		"/list?operation=searchJobs&state=FAILED":              "state is unknown",
		"/event-log?process=p&format=csv&tenantId=a":           "tenantId is unknown",
		"/event-log?process=p&process=q&format=csv":            "process must not be repeated",
		"/event-log?process=p&format=pdf":                      "csv or xes",
		`/event-log?process=p&format=xes&filter={"state":"X"}`: "state",
	} {
		if got := s.download(path); got.Code != 400 || !strings.Contains(got.Body.String(), want) {
			t.Errorf("%s: %d %s", path, got.Code, got.Body)
		}
	}
}

func TestAnalyzedInstancesAreExportedSlowestFirst(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deployFiles("review.bpmn", reviewProcess)
	for _, millis := range []int64{3, 1, 6, 2, 5, 4} {
		s.must("PUT", "/clock", fmt.Sprintf(`{"timestamp":%d}`, 1e12-millis))
		key := s.start("review", fmt.Sprintf(`{"n":%d}`, millis))
		s.must("PUT", "/clock", `{"timestamp":1000000000000}`)
		s.must("POST", "/process-instances/"+key+"/cancellation", `{}`)
	}
	const request = `{"process":"review","bounds":[0,2000000000000],"selection":{"duration":{"from":2}},"pageSize":2}`
	got := s.downloadCSV("/analyzed-instances?variable=n&request="+request, "variable:n")
	if fmt.Sprint(got) != "[6 5 4 3 2]" {
		t.Errorf("got %q", got)
	}
}

func TestDownloadsSkipOnlyDeletedVariables(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deployFiles("review.bpmn", reviewProcess)
	api := NewAPI(s.cluster, APIOptions{})
	handler := New(Options{Handlers: api.Handlers(), Middleware: api.Authenticate})
	for _, path := range []string{"/list?operation=searchVariables", "/list?operation=searchProcessInstances&variable=n",
		"/event-log?process=review&format=csv&variable=n", "/event-log?process=review&format=xes"} {
		key := s.start("review", `{"n":"`+strings.Repeat("x", 20_000)+`"}`)
		s.must("POST", "/process-instances/"+key+"/cancellation", `{}`)
		expectStatus := func(want int, getVariable http.HandlerFunc) {
			mux, response := http.NewServeMux(), httptest.NewRecorder()
			mux.Handle("/", handler)
			mux.Handle("GET /v2/variables/", getVariable)
			Downloads(api, "/export", mux).ServeHTTP(response, httptest.NewRequest("GET", "/export"+path, nil))
			if response.Code != want || strings.Contains(response.Body.String(), "xxxxxxxx") {
				t.Errorf("%s: %d %.300s", path, response.Code, response.Body)
			}
		}
		expectStatus(500, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(500) })
		expectStatus(200, func(w http.ResponseWriter, r *http.Request) {
			s.must("POST", "/process-instances/"+key+"/deletion", `{}`)
			handler.ServeHTTP(w, r)
		})
	}
}

func TestFormulasInsideCellsAreEscaped(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deployFiles("review.bpmn", reviewProcess)
	key := s.start("review", `{"note":"a;=1+1;b\n@x\t\"+2;c-d"}`)
	s.must("POST", "/process-instances/"+key+"/cancellation", `{}`)
	got := s.downloadCSV("/event-log?process=review&format=csv&variable=note", "case:variable:note")
	if want := "a;'=1+1;b\n'@x\t'\"+2;c-d"; len(got) == 0 || got[0] != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
