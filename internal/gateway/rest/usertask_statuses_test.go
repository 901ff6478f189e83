package rest

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/api"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// typedCalls invoke the user task operations through the typed client. overrideTransport supplies the bodies.
var typedCalls = map[string]func(context.Context, *client.Client, client.UserTaskKey) error{
	"updateUserTask": func(ctx context.Context, c *client.Client, key client.UserTaskKey) error {
		return c.UpdateUserTask(ctx, key, client.UserTaskUpdateRequest{})
	},
	"assignUserTask": func(ctx context.Context, c *client.Client, key client.UserTaskKey) error {
		return c.AssignUserTask(ctx, key, client.UserTaskAssignmentRequest{})
	},
	"unassignUserTask": func(ctx context.Context, c *client.Client, key client.UserTaskKey) error {
		return c.UnassignUserTask(ctx, key)
	},
	"completeUserTask": func(ctx context.Context, c *client.Client, key client.UserTaskKey) error {
		return c.CompleteUserTask(ctx, key, client.UserTaskCompletionRequest{})
	},
	"getUserTask": func(ctx context.Context, c *client.Client, key client.UserTaskKey) error {
		_, err := c.GetUserTask(ctx, key)
		return err
	},
	"getUserTaskForm": func(ctx context.Context, c *client.Client, key client.UserTaskKey) error {
		_, err := c.GetUserTaskForm(ctx, key)
		return err
	},
	"searchUserTaskVariables": func(ctx context.Context, c *client.Client, key client.UserTaskKey) error {
		_, err := c.SearchUserTaskVariables(ctx, key, client.UserTaskVariableSearchQueryRequest{})
		return err
	},
	"searchUserTaskEffectiveVariables": func(ctx context.Context, c *client.Client, key client.UserTaskKey) error {
		_, err := c.SearchUserTaskEffectiveVariables(ctx, key, client.UserTaskEffectiveVariableSearchQueryRequest{})
		return err
	},
	"searchUserTaskAuditLogs": func(ctx context.Context, c *client.Client, key client.UserTaskKey) error {
		_, err := c.SearchUserTaskAuditLogs(ctx, key, client.UserTaskAuditLogSearchQueryRequest{})
		return err
	},
	"searchUserTasks": func(ctx context.Context, c *client.Client, _ client.UserTaskKey) error {
		_, err := c.SearchUserTasks(ctx, client.UserTaskSearchQuery{})
		return err
	},
}

// overrideTransport replaces the request body and records the response status.
type overrideTransport struct {
	next   http.RoundTripper
	body   string
	status *int
}

func (s overrideTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if s.body != "" {
		r = r.Clone(r.Context())
		r.Body, r.ContentLength = io.NopCloser(strings.NewReader(s.body)), int64(len(s.body))
	}
	response, err := s.next.RoundTrip(r)
	if err == nil {
		*s.status = response.StatusCode
	}
	return response, err
}

// callTyped calls an operation through the typed client and checks the type of its error.
func (s *testServer) callTyped(o taskOperation, key, body string) testResponse {
	s.t.Helper()
	var got testResponse
	c, err := client.New(client.WithoutEnvironment(), client.WithAddress(strings.TrimSuffix(s.url, Base)),
		client.WithRetry(client.Retry{Attempts: 1}),
		client.WithHTTPClient(&http.Client{
			Transport: overrideTransport{s.client.Transport, expandKeys(s.t, body, map[string]string{"task": key}), &got.status},
		}))
	if err != nil {
		s.t.Fatal(err)
	}
	defer c.Close()
	err = typedCalls[o.id](s.t.Context(), c, client.UserTaskKey(key))
	if got.status < 300 {
		if err != nil {
			s.t.Errorf("%s returned %d, and the client reported %v", o.id, got.status, err)
		}
		return got
	}
	var failure *client.APIError
	if !errors.As(err, &failure) || failure.Status != got.status || failure.Operation != o.id {
		s.t.Errorf("%s returned %d, and the client reported %v", o.id, got.status, err)
		return got
	}
	want := "UnexpectedStatusError"
	if slices.Contains(statusesOf(o.id), got.status) {
		want = strings.ToUpper(o.id[:1]) + o.id[1:] + "Error"
	}
	if kind := reflect.TypeOf(err).Elem().Name(); kind != want {
		s.t.Errorf("%s returned %d: the client's error is a %s, want %s", o.id, got.status, kind, want)
	}
	got.body = map[string]any{"title": failure.Problem.Title, "detail": failure.Problem.Detail}
	return got
}

// listedStatuses are the statuses of each operation, as the contract lists them.
var listedStatuses = sync.OnceValue(func() map[string][]int {
	var doc struct {
		Paths map[string]map[string]struct {
			OperationID string
			Responses   map[string]any
		}
	}
	if err := json.Unmarshal(api.OpenAPI, &doc); err != nil {
		panic(err)
	}
	all := map[string][]int{}
	for _, methods := range doc.Paths {
		for _, o := range methods {
			for text := range o.Responses {
				if status, err := strconv.Atoi(text); err == nil {
					all[o.OperationID] = append(all[o.OperationID], status)
				}
			}
		}
	}
	return all
})

func statusesOf(id string) []int { return listedStatuses()[id] }

// callers send a request through plain HTTP and through the typed client.
var callers = []func(*testServer, taskOperation, string, string) testResponse{(*testServer).call,
	(*testServer).callTyped}

// reachedStatuses records the statuses seen per operation.
type reachedStatuses map[string]map[int]bool

// expect checks a status with both callers, each on its own task.
func (r reachedStatuses) expect(
	s *testServer, o taskOperation, task func() string, body string, status int, details ...string,
) {
	s.t.Helper()
	for _, call := range callers {
		got := call(s, o, task(), body)
		if got.status != status {
			s.t.Errorf("%s: want %d, got %v", o.id, status, got)
		}
		for _, d := range details {
			if !strings.Contains(got.text("detail"), d) {
				s.t.Errorf("%s: want %q in %v", o.id, d, got)
			}
		}
	}
	if r[o.id] == nil {
		r[o.id] = map[int]bool{}
	}
	r[o.id][status] = true
}

func TestUserTaskOperationsReturnEveryListedStatus(t *testing.T) {
	fs, reached := newStallingFS(), reachedStatuses{}
	s := open(t, cluster.Options{FS: fs}, APIOptions{})
	s.deploy("plain.bpmn", "review.form", "hire.form", "onboarding.bpmn")
	task := func() string { return s.taskOf(s.start("onboarding", `{"person":"Bo"}`)) }
	plain := func() string { return s.taskOf(s.start("plain", `{}`)) }
	always := func(key string) func() string { return func() string { return key } }
	for _, o := range taskOperations {
		reached.expect(s, o, task, o.body, o.status)
		if o.hasTaskKey() {
			reached.expect(s, o, always("2251799813685999"), o.body, 404, "2251799813685999")
			reached.expect(s, o, always("abc"), o.body, 400, "userTaskKey")
		} else {
			reached.expect(s, o, task, o.invalid[0].body, 400, o.invalid[0].detail)
		}
		if o.id == "getUserTaskForm" {
			reached.expect(s, o, plain, "", 204)
		}
		reached.expect(s.withPanickingHandlers(), o, plain, o.body, 500)
	}
	reached.checkDenied(t)
	reached.checkTransitions(s)
	reached.checkSuspension(s)
	reached.checkOverload(s, fs, plain)
	for _, o := range taskOperations {
		for _, status := range statusesOf(o.id) {
			// Without permission, a search returns an empty result instead of 403.
			if !reached[o.id][status] && !(o.id == "searchUserTasks" && status == 403) {
				t.Errorf("%s never returned %d", o.id, status)
			}
		}
	}
}

// withPanickingHandlers starts another server for the cluster that panics on every request.
func (s *testServer) withPanickingHandlers() *testServer {
	handlers := NewAPI(s.cluster, APIOptions{}).Handlers()
	server := httptest.NewServer(New(Options{
		Handlers: handlers,
		Middleware: func(*contract.Operation, http.Handler) http.Handler {
			return http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic("a defect") })
		},
	}))
	s.t.Cleanup(server.Close)
	return (&testServer{cluster: s.cluster, url: server.URL + Base, transport: s.transport}).forTest(s.t)
}

// checkDenied covers 401 and 403.
func (r reachedStatuses) checkDenied(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	ada.deploy("plain.bpmn")
	instance := ada.start("plain", `{}`)
	ada.changeInstance(instance, "suspension") // 401 and 403 take precedence over its 409
	key := ada.taskOf(instance)
	task := func() string { return key }
	for _, o := range taskOperations {
		r.expect(s, o, task, o.body, 401)
		if o.hasTaskKey() {
			r.expect(s.as("bob"), o, task, o.body, 403)
		}
	}
	ada.runScript(`GET /user-tasks/` + key + ` -> 200 CREATED`)
}

// checkTransitions covers commands that conflict with running listeners, are denied by a listener or time out.
func (r reachedStatuses) checkTransitions(s *testServer) {
	s.t.Helper()
	s.must("POST", "/global-task-listeners",
		`{"id":"check","type":"check","eventTypes":["assigning","updating","completing"]}`)
	states := map[string]string{
		"updateUserTask":   "UPDATING",
		"assignUserTask":   "ASSIGNING",
		"unassignUserTask": "ASSIGNING",
		"completeUserTask": "COMPLETING",
	}
	for _, o := range taskOperations {
		if !o.command {
			continue
		}
		for _, call := range callers {
			key := s.taskOf(s.start("plain", `{}`))
			before := s.must("GET", "/user-tasks/"+key, "")
			done := make(chan testResponse, 1)
			go func() { done <- call(s, o, key, o.body) }()
			s.await("/user-tasks/search", `{"filter":{"userTaskKey":"`+key+`","state":"`+states[o.id]+`"}}`)
			for _, other := range taskOperations {
				if other.command {
					r.expect(s, other, func() string { return key }, other.body, 409, key, "'"+states[o.id]+"'", "'CREATED'")
				}
			}
			s.complete(s.activateJob("check"), `{"result":{"type":"userTask","denied":true,"deniedReason":"not today"}}`)
			if got := <-done; got.status != 409 || !strings.Contains(got.text("detail"), "not today") {
				s.t.Errorf("%s was denied: %v", o.id, got)
			}
			if after := s.must("GET", "/user-tasks/"+key, ""); after.String() != before.String() {
				s.t.Errorf("%s was denied and left %v of %v", o.id, after, before)
			}

			brief := s.withOptions(APIOptions{RequestTimeout: 100 * time.Millisecond})
			if got := call(brief, o, key, o.body); got.status != 504 ||
				!strings.Contains(got.text("detail"), "may still be executed") {
				s.t.Errorf("%s waits for a listener: %v", o.id, got)
			}
			r[o.id][504] = true
			s.complete(s.activateJob("check"), `{}`)
			if now := s.must("GET", "/user-tasks/"+key, "").text("state"); now != map[bool]string{true: "COMPLETED",
				false: "CREATED"}[o.id == "completeUserTask"] {
				s.t.Errorf("%s was approved after its request had ended, and the task is %s", o.id, now)
			}
		}
	}
	s.must("DELETE", "/global-task-listeners/check", "")
}

// checkSuspension covers the tasks of suspended process instances.
func (r reachedStatuses) checkSuspension(s *testServer) {
	s.t.Helper()
	for _, o := range taskOperations {
		if !o.command {
			continue
		}
		instance := s.start("plain", `{}`)
		key := s.taskOf(instance)
		before := s.must("GET", "/user-tasks/"+key, "")
		s.changeInstance(instance, "suspension")
		r.expect(s, o, func() string { return s.taskOf(instance) }, o.body, 409, instance+" is suspended")
		for _, invalid := range o.invalid {
			r.expect(s, o, func() string { return key }, invalid.body, 400)
		}
		s.changeInstance(instance, "resumption")
		if after := s.must("GET", "/user-tasks/"+key, ""); after.String() != before.String() {
			s.t.Errorf("%s was rejected and left %v of %v", o.id, after, before)
		}
		s.expect(s.callTyped(o, key, o.body), o.status)
	}
}

// checkOverload covers 503 while the disk is stalled.
func (r reachedStatuses) checkOverload(s *testServer, fs *stallingFS, task func() string) {
	s.t.Helper()
	keys := map[string]string{}
	for _, o := range taskOperations {
		keys[o.id] = task()
	}
	resume := overloadPartition(s, fs, task())
	defer resume()
	for _, o := range taskOperations {
		if o.command {
			r.expect(s, o, func() string { return keys[o.id] }, o.body, 503, "not executed")
		}
	}
}
