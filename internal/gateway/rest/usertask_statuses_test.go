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

// typedCalls are the user-task operations of the typed client. What is sent is said by the test.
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

// saying is a transport that sends another body, and notes the status of the answer.
type saying struct {
	next   http.RoundTripper
	body   string
	status *int
}

func (s saying) RoundTrip(r *http.Request) (*http.Response, error) {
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

// typed makes the request of an operation by the typed client. A failure that the contract lists must be the operation's own error.
func (s *site) typed(o taskOperation, key, body string) answer {
	s.t.Helper()
	var got answer
	c, err := client.New(client.WithoutEnvironment(), client.WithAddress(strings.TrimSuffix(s.url, Base)), client.WithRetry(client.Retry{Attempts: 1}),
		client.WithHTTPClient(&http.Client{Transport: saying{s.client.Transport, fill(s.t, body, map[string]string{"task": key}), &got.status}}))
	if err != nil {
		s.t.Fatal(err)
	}
	defer c.Close()
	err = typedCalls[o.id](s.t.Context(), c, client.UserTaskKey(key))
	if got.status < 300 {
		if err != nil {
			s.t.Errorf("%s answered %d, and the client says %v", o.id, got.status, err)
		}
		return got
	}
	var failure *client.APIError
	if !errors.As(err, &failure) || failure.Status != got.status || failure.Operation != o.id {
		s.t.Errorf("%s answered %d, and the client says %v", o.id, got.status, err)
		return got
	}
	want := "UnexpectedStatusError"
	if slices.Contains(statusesOf(o.id), got.status) {
		want = strings.ToUpper(o.id[:1]) + o.id[1:] + "Error"
	}
	if kind := reflect.TypeOf(err).Elem().Name(); kind != want {
		s.t.Errorf("%s answered %d: the client's error is a %s, want %s", o.id, got.status, kind, want)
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

// bothWays are the two by which every status is reached.
var bothWays = []func(*site, taskOperation, string, string) answer{(*site).call, (*site).typed}

// reachedStatuses notes which statuses were reached, by operation.
type reachedStatuses map[string]map[int]bool

// reach brings an operation to a status in both ways, each on a task of its own.
func (r reachedStatuses) reach(s *site, o taskOperation, task func() string, body string, status int, details ...string) {
	s.t.Helper()
	for _, way := range bothWays {
		got := way(s, o, task(), body)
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

// TestEveryStatusOfTheUserTaskOperations reaches each status that the contract lists for the ten operations on user tasks, by HTTP and by the typed
// client, on a real cluster in the situation that it is for.
func TestEveryStatusOfTheUserTaskOperations(t *testing.T) {
	fs, reached := newStallingFS(), reachedStatuses{}
	s := open(t, cluster.Options{FS: fs}, APIOptions{})
	s.deploy("plain.bpmn", "review.form", "hire.form", "onboarding.bpmn")
	task := func() string { return s.taskOf(s.start("onboarding", `{"person":"Bo"}`)) }
	plain := func() string { return s.taskOf(s.start("plain", `{}`)) }
	always := func(key string) func() string { return func() string { return key } }
	for _, o := range taskOperations {
		reached.reach(s, o, task, o.body, o.status)
		if o.ofOneTask() {
			reached.reach(s, o, always("2251799813685999"), o.body, 404, "2251799813685999")
			reached.reach(s, o, always("abc"), o.body, 400, "userTaskKey")
		} else {
			reached.reach(s, o, task, o.invalid[0].body, 400, o.invalid[0].detail)
		}
		if o.id == "getUserTaskForm" {
			reached.reach(s, o, plain, "", 204)
		}
		reached.reach(s.defective(), o, plain, o.body, 500)
	}
	reached.refusals(t)
	reached.transitions(s)
	reached.overload(s, fs, plain)
	for _, o := range taskOperations {
		for _, status := range statusesOf(o.id) {
			if !reached[o.id][status] && !(o.id == "searchUserTasks" && status == 403) { // who may see nothing finds nothing
				t.Errorf("%s was never brought to %d", o.id, status)
			}
		}
	}
}

// defective is the same cluster behind a server that fails on every request.
func (s *site) defective() *site {
	handlers := NewAPI(s.cluster, APIOptions{}).Handlers()
	server := httptest.NewServer(New(Options{Handlers: handlers, Around: func(*contract.Operation, http.Handler) http.Handler {
		return http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic("a defect") })
	}}))
	s.t.Cleanup(server.Close)
	return (&site{cluster: s.cluster, url: server.URL + Base, transport: s.transport}).in(s.t)
}

// refusals are for those who do not log in, and for those who may do nothing.
func (r reachedStatuses) refusals(t *testing.T) {
	s := protected(t)
	ada := s.as("ada")
	ada.walk(`POST /users {"username":"bob","password":"secret"} -> 201`)
	ada.deploy("plain.bpmn")
	key := ada.taskOf(ada.start("plain", `{}`))
	task := func() string { return key }
	for _, o := range taskOperations {
		r.reach(s, o, task, o.body, 401)
		if o.ofOneTask() {
			r.reach(s.as("bob"), o, task, o.body, 403)
		}
	}
	ada.walk(`GET /user-tasks/` + key + ` -> 200 CREATED`)
}

// transitions are for commands that meet a task whose listeners are at work, that are denied by them, or that wait for them longer than a request may.
func (r reachedStatuses) transitions(s *site) {
	s.t.Helper()
	s.must("POST", "/global-task-listeners", `{"id":"check","type":"check","eventTypes":["assigning","updating","completing"]}`)
	states := map[string]string{"updateUserTask": "UPDATING", "assignUserTask": "ASSIGNING", "unassignUserTask": "ASSIGNING", "completeUserTask": "COMPLETING"}
	for _, o := range taskOperations {
		if !o.command {
			continue
		}
		for _, way := range bothWays {
			key := s.taskOf(s.start("plain", `{}`))
			before := s.must("GET", "/user-tasks/"+key, "")
			done := make(chan answer, 1)
			go func() { done <- way(s, o, key, o.body) }()
			s.await("/user-tasks/search", `{"filter":{"userTaskKey":"`+key+`","state":"`+states[o.id]+`"}}`)
			for _, other := range taskOperations {
				if other.command {
					r.reach(s, other, func() string { return key }, other.body, 409, key, "'"+states[o.id]+"'", "'CREATED'")
				}
			}
			s.complete(s.job("check"), `{"result":{"type":"userTask","denied":true,"deniedReason":"not today"}}`)
			if got := <-done; got.status != 409 || !strings.Contains(got.text("detail"), "not today") {
				s.t.Errorf("%s was denied: %v", o.id, got)
			}
			if after := s.must("GET", "/user-tasks/"+key, ""); after.String() != before.String() {
				s.t.Errorf("%s was denied and left %v of %v", o.id, after, before)
			}

			brief := s.behind(APIOptions{RequestTimeout: 100 * time.Millisecond})
			if got := way(brief, o, key, o.body); got.status != 504 || !strings.Contains(got.text("detail"), "may still be executed") {
				s.t.Errorf("%s waits for a listener: %v", o.id, got)
			}
			r[o.id][504] = true
			s.complete(s.job("check"), `{}`)
			if now := s.must("GET", "/user-tasks/"+key, "").text("state"); now != map[bool]string{true: "COMPLETED", false: "CREATED"}[o.id == "completeUserTask"] {
				s.t.Errorf("%s was consented to after its request had ended, and the task is %s", o.id, now)
			}
		}
	}
	s.must("DELETE", "/global-task-listeners/check", "")
}

// overload is for commands that come while the disk stands still and too many wait for it.
func (r reachedStatuses) overload(s *site, fs *stallingFS, task func() string) {
	s.t.Helper()
	keys := map[string]string{}
	for _, o := range taskOperations {
		keys[o.id] = task()
	}
	goOn := crowd(s, fs, task())
	defer goOn()
	for _, o := range taskOperations {
		if o.command {
			r.reach(s, o, func() string { return keys[o.id] }, o.body, 503, "not executed")
		}
	}
}
