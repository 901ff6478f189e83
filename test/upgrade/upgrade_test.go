package upgrade

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"log/slog"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti"
)

var fixtureName = flag.String("make", "",
	"make a data directory with this program and write it to testdata under this name")

// api calls a cluster's REST API, which is stable across versions.
type api struct {
	t       *testing.T
	cluster *tutti.Cluster
}

func open(t *testing.T, dir string) api {
	t.Helper()
	c, err := tutti.Open(tutti.Options{Data: dir, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatalf("%v\n%s", err, advice)
	}
	return api{t, c}
}

func (a api) close() {
	a.t.Helper()
	if err := a.cluster.Close(a.t.Context()); err != nil {
		a.t.Fatal(err)
	}
}

func (a api) waitIdle() {
	a.t.Helper()
	if _, err := a.cluster.WaitIdle(a.t.Context()); err != nil {
		a.t.Fatal(err)
	}
}

func (a api) send(r *http.Request) (response map[string]any) {
	a.t.Helper()
	w := httptest.NewRecorder()
	a.cluster.Handler().ServeHTTP(w, r)
	if w.Code >= 300 {
		a.t.Fatalf("%s %s: %d %s\n%s", r.Method, r.URL, w.Code, w.Body, advice)
	}
	if w.Body.Len() > 0 {
		if err := json.Unmarshal(w.Body.Bytes(), &response); err != nil {
			a.t.Fatal(err)
		}
	}
	a.waitIdle()
	return response
}

func (a api) call(method, path, body string, args ...any) map[string]any {
	a.t.Helper()
	r := httptest.NewRequest(method, "/v2"+path, strings.NewReader(fmt.Sprintf(body, args...)))
	r.Header.Set("Content-Type", "application/json")
	return a.send(r)
}

// list searches and returns a field of each item.
func (a api) list(path, filter, field string) (out []string) {
	a.t.Helper()
	for _, item := range a.call("POST", path+"/search", `{"filter":%s}`, filter)["items"].([]any) {
		out = append(out, fmt.Sprint(item.(map[string]any)[field]))
	}
	return out
}

func (a api) deploy(files ...string) {
	a.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for _, file := range files {
		content, err := os.ReadFile(filepath.Join("testdata", file))
		if err != nil {
			a.t.Fatal(err)
		}
		part, _ := form.CreateFormFile("resources", file)
		_, _ = part.Write(content)
	}
	_ = form.Close()
	r := httptest.NewRequest("POST", "/v2/deployments", &body)
	r.Header.Set("Content-Type", form.FormDataContentType())
	a.send(r)
}

// activateJobs returns the keys of the activated jobs.
func (a api) activateJobs(kind string, most int) (keys []string) {
	a.t.Helper()
	out := a.call("POST", "/jobs/activation",
		`{"type":%q,"worker":"test","timeout":60000,"maxJobsToActivate":%d,"requestTimeout":-1}`, kind, most)
	for _, j := range out["jobs"].([]any) {
		keys = append(keys, j.(map[string]any)["jobKey"].(string))
	}
	return keys
}

// completeJobs completes all jobs of type "work" and returns their number.
func (a api) completeJobs() (done int) {
	a.t.Helper()
	for keys := a.activateJobs("work", 10); len(keys) > 0; keys = a.activateJobs("work", 10) {
		for _, key := range keys {
			a.call("POST", "/jobs/"+key+"/completion", `{}`)
			done++
		}
	}
	return done
}

const (
	clockAtStart = `{"timestamp":1924992000000}` // 2031-01-01
	clockAtEnd   = `{"timestamp":1925251200000}` // three days later
	advice       = "This version cannot use an earlier data directory. Released formats must stay readable. " +
		"Before the first release: raise journal.Format and journal's oldest, so that it is refused, and go test " +
		"./test/upgrade -make next"
)

// TestWriteFixture writes the archive named by -make.
func TestWriteFixture(t *testing.T) {
	if *fixtureName == "" {
		t.Skip("with -make NAME it writes a data directory")
	}
	dir := t.TempDir()
	a := open(t, dir)
	a.call("PUT", "/clock", clockAtStart)
	a.call("POST", "/cluster-variables/global", `{"name":"rate","value":17}`)
	a.deploy("waiting.bpmn", "rate.dmn")
	a.call("POST", "/process-instances", `{"processDefinitionId":"called","variables":{"order":"A-1"}}`)
	a.completeJobs()
	a.call("POST", "/process-instances",
		`{"processDefinitionId":"waiting","variables":{"order":"A-17","price":120.50},"tags":["kept"]}`)
	for _, key := range a.activateJobs("failing", 1) {
		a.call("POST", "/jobs/"+key+"/failure", `{"retries":0,"errorMessage":"The shop is closed."}`)
	}
	a.call("POST", "/messages/publication", `{"name":"paid","correlationKey":"A-18","timeToLive":%d}`,
		(100 * 24 * time.Hour).Milliseconds())
	a.close()
	if err := zipDir(filepath.Join("testdata", *fixtureName+".zip"), dir); err != nil {
		t.Fatal(err)
	}
}

func zipDir(file, dir string) error {
	var out bytes.Buffer
	archive := zip.NewWriter(&out)
	if err := archive.AddFS(os.DirFS(dir)); err != nil {
		return err
	}
	if err := archive.Close(); err != nil {
		return err
	}
	return os.WriteFile(file, out.Bytes(), 0o644)
}

func TestEarlierDataDirectoriesOpen(t *testing.T) {
	files, err := filepath.Glob("testdata/*.zip")
	if err != nil || len(files) == 0 {
		t.Fatalf("no fixtures: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".zip"), func(t *testing.T) {
			archive, err := zip.OpenReader(file)
			if err != nil {
				t.Fatal(err)
			}
			defer archive.Close()
			dir := t.TempDir()
			if err := os.CopyFS(dir, archive); err != nil {
				t.Fatal(err)
			}
			a := open(t, dir)
			defer a.close()
			verifyAndComplete(a)
		})
	}
}

func verifyAndComplete(a api) {
	t := a.t
	if finished := a.list("/process-instances", `{"state":"COMPLETED"}`, "processDefinitionId"); len(finished) != 1 ||
		finished[0] != "called" {
		t.Errorf("finished instances: %v, want one of called", finished)
	}
	if values := a.list("/variables", `{"name":"price"}`, "value"); len(values) == 0 || values[0] != "120.50" {
		t.Errorf("the price is %v, want 120.50", values)
	}
	// consumes the buffered message
	a.call("POST", "/process-instances", `{"processDefinitionId":"later","variables":{"order":"A-18"}}`)
	instance := a.list("/process-instances", `{"processDefinitionId":"waiting"}`, "processInstanceKey")[0]
	a.call("PUT", "/element-instances/"+instance+"/variables", `{"variables":{"ready":true}}`)
	for _, key := range a.list("/jobs", `{"type":"failing"}`, "jobKey") {
		a.call("PATCH", "/jobs/"+key, `{"changeset":{"retries":1}}`)
	}
	for _, key := range a.list("/incidents", `{"state":"ACTIVE"}`, "incidentKey") {
		a.call("POST", "/incidents/"+key+"/resolution", `{}`)
	}
	for _, key := range a.activateJobs("failing", 1) {
		a.call("POST", "/jobs/"+key+"/completion", `{}`)
	}
	if done := a.completeJobs(); done != 9 {
		t.Errorf("%d jobs were done, want 9", done)
	}
	for _, key := range a.list("/user-tasks", `{"assignee":"grace","state":"CREATED"}`, "userTaskKey") {
		a.call("POST", "/user-tasks/"+key+"/completion", `{}`)
	}
	a.call("POST", "/messages/publication", `{"name":"paid","correlationKey":"A-17"}`)
	a.call("POST", "/signals/broadcast", `{"signalName":"go"}`)
	a.call("PUT", "/clock", clockAtEnd)
	for _, id := range a.list("/process-instances", `{"state":"ACTIVE"}`, "processDefinitionId") {
		at := a.list("/element-instances", `{"state":"ACTIVE"}`, "elementId")
		t.Errorf("an instance of %s has not ended; active are %v\n%s", id, at, advice)
	}
	if values := a.list("/variables", `{"name":"items"}`, "value"); len(values) == 0 || values[0] != "[2,4,6]" {
		t.Errorf("the collected items are %v, want [2,4,6]", values)
	}
	if rates := a.list("/variables", `{"name":"rate"}`, "value"); len(rates) != 1 || rates[0] != "17" {
		t.Errorf("the decision gave %v, want 17", rates)
	}
}
