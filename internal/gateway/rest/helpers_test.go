package rest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/clustertest"
	"github.com/tutti-io/tutti/internal/gateway/contract/contracttest"
)

// testSetupKey is the setup key of all test servers.
const testSetupKey = "the-key"

// testServer is a cluster with an HTTP server and a client that validates all responses against the contract.
type testServer struct {
	t         testing.TB
	cluster   *cluster.Cluster
	url       string
	transport *http.Transport
	client    *http.Client
}

// open starts a cluster in the mode that package clustertest selects.
func open(t testing.TB, co cluster.Options, o APIOptions) *testServer {
	t.Helper()
	if !clustertest.UsesDatabase() || co.FS != nil { // a test with its own file system is about the data directory
		return openNode(t, co, o)
	}
	return openNodes(t, 2, co, o)[1]
}

// openNodes starts a balanced cluster on PostgreSQL.
func openNodes(t testing.TB, count int, co cluster.Options, o APIOptions) (servers []*testServer) {
	t.Helper()
	url := clustertest.URL(t, co.Dir)
	co.Version = o.Version
	for range count {
		co.Dir, co.Partitions, co.Database = t.TempDir(), max(co.Partitions, 1), clustertest.Database(t, url)
		s := openNode(t, co, o)
		if err := s.cluster.Rebalance(t.Context()); err != nil {
			t.Fatal(err)
		}
		servers = append(servers, s)
	}
	return servers
}

// openNode starts one node. Tests that are specific to a single node call it instead of open.
func openNode(t testing.TB, co cluster.Options, o APIOptions) *testServer {
	t.Helper()
	c, err := cluster.Open(co)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	return (&testServer{t: t, cluster: c}).withOptions(o)
}

// withOptions starts another HTTP server for the same cluster.
func (s *testServer) withOptions(o APIOptions) *testServer {
	api := NewAPI(s.cluster, o)
	api.SetSetupKey(testSetupKey)
	server := httptest.NewServer(New(Options{Handlers: api.Handlers(), Middleware: api.Authenticate}))
	transport := &http.Transport{}
	s.t.Cleanup(func() {
		transport.CloseIdleConnections()
		server.Close()
	})
	return (&testServer{cluster: s.cluster, url: server.URL + Base, transport: transport}).forTest(s.t)
}

// forTest returns a copy that reports failures to t.
func (s *testServer) forTest(t testing.TB) *testServer {
	return &testServer{t, s.cluster, s.url, s.transport, contracttest.Client(t, s.transport)}
}

// testResponse holds a status and a body, decoded if it is JSON.
type testResponse struct {
	status int
	body   any
}

func (a testResponse) String() string {
	text, _ := json.Marshal(a.body)
	return fmt.Sprintf("%d %s", a.status, text)
}

// at returns the value at a path of field names and indexes, or nil.
func (a testResponse) at(path ...any) any {
	v := a.body
	for _, step := range path {
		switch s := step.(type) {
		case string:
			m, _ := v.(map[string]any)
			v = m[s]
		case int:
			l, _ := v.([]any)
			if s >= len(l) {
				return nil
			}
			v = l[s]
		}
	}
	return v
}

func (a testResponse) text(path ...any) string {
	s, _ := a.at(path...).(string)
	return s
}

// send makes a request; a body, if any, is JSON.
func (s *testServer) send(method, path, body string) testResponse {
	s.t.Helper()
	kind := ""
	if body != "" {
		kind = "application/json"
	}
	return s.sendAs(method, path, kind, strings.NewReader(body))
}

func (s *testServer) sendAs(method, path, contentType string, body io.Reader) testResponse {
	s.t.Helper()
	base := s.url
	if strings.HasPrefix(path, "/cluster/v2/") || strings.HasPrefix(path, "/tutti/v1/") {
		base = strings.TrimSuffix(base, Base)
	}
	r, err := http.NewRequest(method, base+path, body)
	if err != nil {
		s.t.Fatal(err)
	}
	if contentType != "" {
		r.Header.Set("Content-Type", contentType)
	}
	response, err := s.client.Do(r)
	if err != nil {
		s.t.Error(err)
		return testResponse{}
	}
	defer response.Body.Close()
	data, err := io.ReadAll(response.Body)
	if err != nil {
		s.t.Error(err)
	}
	a := testResponse{status: response.StatusCode, body: string(data)}
	if strings.Contains(response.Header.Get("Content-Type"), "json") {
		decoder := json.NewDecoder(bytes.NewReader(data))
		decoder.UseNumber()
		if err := decoder.Decode(&a.body); err != nil {
			s.t.Errorf("%s %s: %v: %s", method, path, err, data)
		}
	}
	return a
}

// must is like send, but fails the test on an error status.
func (s *testServer) must(method, path, body string) testResponse {
	s.t.Helper()
	a := s.send(method, path, body)
	if a.status >= 300 {
		s.t.Fatalf("%s %s %s: %v", method, path, body, a)
	}
	return a
}

// deploy deploys files of testdata/files.
func (s *testServer) deploy(names ...string) testResponse {
	s.t.Helper()
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	for _, name := range names {
		content, err := os.ReadFile(filepath.Join("testdata", "files", name))
		if err != nil {
			s.t.Fatal(err)
		}
		part, err := form.CreateFormFile("resources", name)
		if err != nil {
			s.t.Fatal(err)
		}
		if _, err := part.Write(content); err != nil {
			s.t.Fatal(err)
		}
	}
	if err := form.Close(); err != nil {
		s.t.Fatal(err)
	}
	a := s.sendAs("POST", "/deployments", form.FormDataContentType(), &body)
	if a.status != http.StatusOK {
		s.t.Fatalf("deploy %v: %v", names, a)
	}
	return a
}

// start creates an instance and returns its key.
func (s *testServer) start(process, variables string) string {
	s.t.Helper()
	return s.must("POST", "/process-instances", `{"processDefinitionId":"`+process+`","variables":`+variables+`}`).text(
		"processInstanceKey")
}

// taskOf returns the key of the only user task of an instance.
func (s *testServer) taskOf(instance string) string {
	s.t.Helper()
	key := s.must("POST", "/user-tasks/search", `{"filter":{"processInstanceKey":"`+instance+`"}}`).text("items", 0,
		"userTaskKey")
	if key == "" {
		s.t.Fatalf("instance %s has no user task", instance)
	}
	return key
}

// await repeats a search until it has a result. Inter-partition effects happen after the acknowledgment.
func (s *testServer) await(path, body string) testResponse {
	s.t.Helper()
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); {
		if a := s.must("POST", path, body); a.at("items", 0) != nil {
			return a
		}
	}
	s.t.Fatalf("%s %s: nothing was found in 20 s", path, body)
	return testResponse{}
}

// expandKeys replaces <name> placeholders with keys.
func expandKeys(t testing.TB, text string, names map[string]string) string {
	t.Helper()
	for _, name := range slices.Sorted(maps.Keys(names)) {
		text = strings.ReplaceAll(text, "<"+name+">", names[name])
	}
	return text
}

// mismatches lists where got differs from want. Extra fields are allowed and lists must have equal length. "*" matches
// any non-null value, and "~text" matches a string that contains text.
func mismatches(want, got any, path string) []string {
	switch w := want.(type) {
	case map[string]any:
		g, ok := got.(map[string]any)
		if !ok {
			return []string{fmt.Sprintf("%s is %v, not an object", path, got)}
		}
		var out []string
		for _, name := range slices.Sorted(maps.Keys(w)) {
			v, exists := g[name]
			if !exists {
				out = append(out, path+"."+name+" is missing")
				continue
			}
			out = append(out, mismatches(w[name], v, path+"."+name)...)
		}
		return out
	case []any:
		g, ok := got.([]any)
		if !ok || len(g) != len(w) {
			return []string{fmt.Sprintf("%s is %v, not a list of %d", path, got, len(w))}
		}
		var out []string
		for i := range w {
			out = append(out, mismatches(w[i], g[i], fmt.Sprintf("%s[%d]", path, i))...)
		}
		return out
	case string:
		g, ok := got.(string)
		if w == "*" && got != nil || ok && (w == g || strings.HasPrefix(w, "~") && strings.Contains(g, w[1:])) {
			return nil
		}
	default:
		if want == got {
			return nil
		}
	}
	return []string{fmt.Sprintf("%s is %v, not %v", path, got, want)}
}
