package rest

import (
	"cmp"
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/auth/oidc"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// interruptedAPI serves requests in process, and calls meanwhile after authenticating a job activation or an instance
// creation. That is when a waiting request can be overtaken by a revocation.
type interruptedAPI struct {
	http.Handler
	meanwhile func()
}

func newInterruptedAPI(s *testServer, o APIOptions) *interruptedAPI {
	api, i := NewAPI(s.cluster, o), &interruptedAPI{}
	h := api.Handlers()
	h.ActivateJobs = withCheck(h.ActivateJobs, func(context.Context, *contract.ActivateJobsInput) error {
		i.meanwhile()
		return nil
	})
	h.CreateProcessInstance = withCheck(h.CreateProcessInstance,
		func(context.Context, *contract.CreateProcessInstanceInput) error {
			i.meanwhile()
			return nil
		})
	i.Handler = api.Sessions(New(Options{Handlers: h, Middleware: api.Authenticate}))
	return i
}

func (i *interruptedAPI) post(path, body string, credentials http.Header) *httptest.ResponseRecorder {
	r, w := httptest.NewRequest("POST", path, strings.NewReader(body)), httptest.NewRecorder()
	r.Header = credentials.Clone()
	r.Header.Set("Content-Type", jsonContentType)
	r.Header.Set("X-Requested-With", "test")
	i.ServeHTTP(w, r)
	return w
}

func basicHeader(username string) http.Header {
	r := http.Request{Header: http.Header{}}
	r.SetBasicAuth(username, "secret")
	return r.Header
}

const pollForTake = `{"type":"take","timeout":60000,"maxJobsToActivate":1,"requestTimeout":60000}`

// expectPoll starts an instance with a job, and polls for it while meanwhile runs. If the poll must not get the job,
// admin must.
func (i *interruptedAPI) expectPoll(admin *testServer, credentials http.Header, want string, meanwhile func()) {
	admin.t.Helper()
	admin.start("shipping", `{"what":"lamp"}`)
	i.meanwhile = meanwhile
	w := i.post(Base+"/jobs/activation", pollForTake, credentials)
	if !strings.Contains(w.Body.String(), want) {
		admin.t.Errorf("the poll got %d %s, want %s", w.Code, w.Body, want)
	}
	if !strings.Contains(w.Body.String(), "jobKey") {
		admin.runScript(`POST /jobs/activation ` + pollForTake + ` -> 200 jobKey`)
	}
}

func TestPollOfRevokedUserGetsNoJob(t *testing.T) {
	s := openProtected(t)
	ada, api := s.as("ada"), newInterruptedAPI(s, APIOptions{Protected: true})
	ada.deploy("shipping.bpmn", "picking.bpmn")
	const create = `
		POST /users {"username":"bo","password":"secret"} -> 201
		PUT /roles/connectors/users/bo -> 204`
	run := func(script string) func() { return func() { ada.runScript(script) } }
	ada.runScript(create)
	api.expectPoll(ada, basicHeader("bo"), "jobKey", run(`PUT /users/bo {"name":"Bo"} -> 200`))

	login := api.post("/console/login", `{"username":"bo","password":"secret"}`, http.Header{})
	cookie, _, _ := strings.Cut(login.Header().Get("Set-Cookie"), ";")
	session := http.Header{"Cookie": {cookie}, "X-Requested-With": {"test"}}
	api.expectPoll(ada, session, "jobKey", func() {})
	api.expectPoll(ada, session, "the session has ended", func() { api.post("/console/logout", "", session) })

	api.expectPoll(ada, basicHeader("bo"), `"status":401`, run(`DELETE /users/bo -> 204`+create))
	api.expectPoll(ada, basicHeader("bo"), `"status":401`, run(`PUT /users/bo {"password":"other"} -> 200`))
}

func TestPollWithRevokedTokenGetsNoJob(t *testing.T) {
	s, server, o := openWithProvider(t, oidc.Config{Audiences: []string{"tutti"}})
	ada := s.withToken(server, jwt.MapClaims{"sub": "ada", "aud": "tutti"})
	var now time.Time
	config := o.Provider.Config()
	config.Now = func() time.Time { return cmp.Or(now, time.Now()) }
	var err error
	if o.Provider, err = oidc.New(config); err != nil {
		t.Fatal(err)
	}
	api := newInterruptedAPI(s, o)
	ada.deploy("shipping.bpmn", "picking.bpmn")
	ada.runScript(`
		POST /mapping-rules {"mappingRuleId":"ops","name":"Ops","claimName":"team","claimValue":"ops"} -> 201
		PUT /roles/connectors/mapping-rules/ops -> 204`)
	bo := s.withToken(server, jwt.MapClaims{"sub": "bo", "aud": "tutti", "team": "ops"})
	token := http.Header{"Authorization": {"Bearer " + bo.client.Transport.(bearerTransport).token}}

	api.expectPoll(ada, token, "jobKey", func() {})
	api.expectPoll(ada, token, "the token expired", func() { now = time.Now().Add(2 * time.Hour) })
	now = time.Time{}
	api.expectPoll(ada, token, `{"jobs":[]}`, func() {
		ada.runScript(`PUT /mapping-rules/ops {"name":"Ops","claimName":"team","claimValue":"other"} -> 200`)
	})
}

func TestRevokedUserGetsNoAwaitedResult(t *testing.T) {
	s := openProtected(t)
	ada, api := s.as("ada"), newInterruptedAPI(s, APIOptions{Protected: true})
	commandScript{ada, map[string]string{}}.deployModel("empty", startChain("end"), `<endEvent id="end"/>`)
	ada.runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bo"}, contract.ResourceTypeProcessDefinition, "empty",
		contract.PermissionTypeCreateProcessInstance)
	for _, c := range []struct {
		change string
		want   int
	}{{`{"name":"Bo"}`, 200}, {`{"password":"other"}`, 403}} {
		api.meanwhile = func() { ada.must("PUT", "/users/bo", c.change) }
		w := api.post(Base+"/process-instances",
			`{"processDefinitionId":"empty","awaitCompletion":true,"variables":{"iban":"XX00"}}`, basicHeader("bo"))
		if w.Code != c.want || strings.Contains(w.Body.String(), "XX00") != (c.want == 200) {
			t.Errorf("after the change %s: %d %s", c.change, w.Code, w.Body)
		}
	}
}

// TestPollWithoutPermissionDoesNotWait would hang for an hour if the poll waited.
func TestPollWithoutPermissionDoesNotWait(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	s.as("bo").runScript(`POST /jobs/activation {"type":"take","timeout":1,"maxJobsToActivate":1,` +
		`"requestTimeout":9223372036854775807} -> 200 {"jobs":[]}`)
}

func TestOneUserCannotTakeAllExports(t *testing.T) {
	s := openProtected(t)
	s.as("ada").runScript(`POST /users {"username":"bo","password":"secret"} -> 201`)
	outcomes, finish := make(chan int), make(chan struct{})
	downloads := Downloads(NewAPI(s.cluster, APIOptions{Protected: true}), "/export",
		http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			outcomes <- http.StatusOK
			<-finish
			w.WriteHeader(http.StatusBadRequest)
		}))
	var exports sync.WaitGroup
	defer exports.Wait()
	defer close(finish)
	for _, c := range []struct {
		username string
		want     int
	}{{"bo", 200}, {"bo", 200}, {"bo", 503}, {"ada", 200}} {
		exports.Go(func() {
			r, w := httptest.NewRequest("GET", "/export/list?operation=searchIncidents", nil), httptest.NewRecorder()
			r.Header = basicHeader(c.username)
			downloads.ServeHTTP(w, r)
			select {
			case outcomes <- w.Code:
			case <-finish:
			}
		})
		if got := <-outcomes; got != c.want {
			t.Errorf("an export of %s gets %d, want %d", c.username, got, c.want)
		}
	}
}
