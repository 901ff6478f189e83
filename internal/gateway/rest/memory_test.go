package rest

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// slowClient blocks on the first write of a response until resume is closed.
type slowClient struct {
	*httptest.ResponseRecorder
	once          sync.Once
	began, resume chan struct{}
}

func (c *slowClient) Write(b []byte) (int, error) {
	c.once.Do(func() {
		close(c.began)
		<-c.resume
	})
	return c.ResponseRecorder.Write(b)
}

func TestFullVariableValuesAreStreamed(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("plain.bpmn")
	long := strings.Repeat("ü", 100_000)
	key := s.start("plain", fmt.Sprintf(`{"a": %q, "b": 1, "c": %q}`, long, long+"!"))
	body := `{"filter":{"processInstanceKey":"` + key + `"},"sort":[{"field":"name"}]}`
	a := s.must("POST", "/variables/search?truncateValues=false", body)
	for i, want := range []string{`"` + long + `"`, "1", `"` + long + `!"`} {
		if a.text("items", i, "value") != want || a.at("items", i, "isTruncated") != false {
			t.Errorf("variable %d has %d bytes, want %d", i, len(a.text("items", i, "value")), len(want))
		}
	}
	if total := fmt.Sprint(a.at("page", "totalItems")); total != "3" {
		t.Errorf("%s in all", total)
	}
	if a := s.must("POST", "/variables/search", body); a.at("items", 0, "isTruncated") != true ||
		a.at("items", 1, "isTruncated") != false {
		t.Errorf("with default truncation: %v", a.at("items", 0, "isTruncated"))
	}
}

func TestLargeResponsesShareMemoryBudget(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("plain.bpmn")
	key := s.start("plain", fmt.Sprintf(`{"a": %q}`, strings.Repeat("x", 100_000)))
	server := New(Options{
		Handlers: NewAPI(s.cluster, APIOptions{}).Handlers(),
		Memory:   memory.NewBudget(maxVariableSize*memory.PerByte + 1),
	})
	send := func(w http.ResponseWriter) {
		r := httptest.NewRequest("POST", "/v2/variables/search?truncateValues=false",
			strings.NewReader(`{"filter":{"processInstanceKey":"`+key+`"}}`))
		r.Header.Set("Content-Type", "application/json")
		server.ServeHTTP(w, r)
	}
	first := &slowClient{ResponseRecorder: httptest.NewRecorder(), began: make(chan struct{}), resume: make(chan struct{})}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		send(first)
	}()
	<-first.began
	second := httptest.NewRecorder()
	if send(second); second.Code != http.StatusServiceUnavailable || second.Header().Get("Retry-After") == "" ||
		!strings.Contains(second.Body.String(), TitleResourceExhausted) {
		t.Errorf("during another large response: %d %.300s", second.Code, second.Body)
	}
	close(first.resume)
	<-ended
	third := httptest.NewRecorder()
	if send(third); first.Code != http.StatusOK || third.Code != http.StatusOK || third.Body.Len() < 100_000 {
		t.Errorf("alone: %d, %d with %d bytes", first.Code, third.Code, third.Body.Len())
	}
}

func TestPageLargerThanBudgetIsBadRequest(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("plain.bpmn")
	for range 20 {
		s.start("plain",
			fmt.Sprintf(`{"a": %q, "b": %[1]q, "c": %[1]q, "d": %[1]q, "e": %[1]q, "f": %[1]q, "g": %[1]q, "h": %[1]q}`,
				strings.Repeat("x", 9_000)))
	}
	server := New(Options{Handlers: NewAPI(s.cluster, APIOptions{}).Handlers(), Memory: memory.NewBudget(1 << 20)})
	r := httptest.NewRequest("POST", "/v2/variables/search", strings.NewReader(`{"page":{"limit":1000}}`))
	r.Header.Set("Content-Type", "application/json")
	w := httptest.NewRecorder()
	server.ServeHTTP(w, r)
	checkProblem(t, w, r, "INVALID_ARGUMENT|the response would exceed")
}

// pausingBody is a request body that blocks after its first part until resume is closed.
type pausingBody struct {
	parts  []string
	paused chan struct{} // closed when the first part has been read
	resume chan struct{}
	halted bool
}

func (h *pausingBody) Read(b []byte) (int, error) {
	if h.parts[0] == "" {
		if h.parts = h.parts[1:]; len(h.parts) == 0 {
			return 0, io.EOF
		}
		if !h.halted {
			h.halted = true
			close(h.paused)
			<-h.resume
		}
	}
	n := copy(b, h.parts[0])
	h.parts[0] = h.parts[0][n:]
	return n, nil
}

func TestLargeRequestsShareMemoryBudget(t *testing.T) {
	server := New(Options{Handlers: stubHandlers(), Memory: memory.NewBudget(8 << 20)})
	send := func(body io.Reader) *httptest.ResponseRecorder {
		r := httptest.NewRequest("POST", "/v2/messages/publication", body)
		r.Header.Set("Content-Type", "application/json")
		w := httptest.NewRecorder()
		server.ServeHTTP(w, r)
		return w
	}
	large := strings.Repeat(" ", 3<<20)
	first := &pausingBody{
		parts:  []string{large, `{"name":"m"}`, ""},
		paused: make(chan struct{}),
		resume: make(chan struct{}),
	}
	done := make(chan *httptest.ResponseRecorder)
	go func() { done <- send(first) }()
	<-first.paused
	if w := send(strings.NewReader(large + `{"name":"m"}`)); w.Code != http.StatusServiceUnavailable ||
		w.Header().Get("Retry-After") == "" {
		t.Errorf("during another large request: %d %s", w.Code, w.Body)
	}
	if w := send(strings.NewReader(`{"name":"m"}`)); w.Code != http.StatusOK {
		t.Errorf("a small request during a large one: %d %s", w.Code, w.Body)
	}
	close(first.resume)
	if w := <-done; w.Code != http.StatusOK {
		t.Errorf("a request that is larger than the memory, alone: %d %s", w.Code, w.Body)
	}
	if w := send(strings.NewReader(large + `{"name":"m"}`)); w.Code != http.StatusOK {
		t.Errorf("after it: %d %s", w.Code, w.Body)
	}
}
