//go:build integration

package crash

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

// model returns a process whose only element between start and end is wait.
func model(id, wait, definitions string) string {
	return `<?xml version="1.0" encoding="UTF-8"?>
<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d_` + id + `" targetNamespace="t">
` + definitions + `
<process id="` + id + `" isExecutable="true">
  <startEvent id="start"><outgoing>in</outgoing></startEvent>
  <sequenceFlow id="in" sourceRef="start" targetRef="wait"/>
  ` + wait + `
  <sequenceFlow id="out" sourceRef="wait" targetRef="end"/>
  <endEvent id="end"><incoming>out</incoming></endEvent>
</process></definitions>`
}

const flows = `<incoming>in</incoming><outgoing>out</outgoing>`

var models = map[string]string{
	"job": model("job",
		`<serviceTask id="wait"><extensionElements><zeebe:taskDefinition type="work"/></extensionElements>`+flows+
			`</serviceTask>`, ""),
	"task": model("task", `<userTask id="wait"><extensionElements><zeebe:userTask/></extensionElements>`+flows+
		`</userTask>`, ""),
	"message": model("message",
		`<intermediateCatchEvent id="wait">`+flows+`<messageEventDefinition messageRef="paid"/></intermediateCatchEvent>`,
		`<message id="paid" name="paid"><extensionElements><zeebe:subscription correlationKey="=order"/>`+
			`</extensionElements></message>`),
	"timer": model("timer", `<intermediateCatchEvent id="wait">`+flows+
		`<timerEventDefinition><timeDuration>PT0.2S</timeDuration></timerEventDefinition></intermediateCatchEvent>`, ""),
	"straight": model("straight", `<manualTask id="wait">`+flows+`</manualTask>`, ""),
}

// workload is the client activity of one round.
type workload struct {
	s       *server
	l       *ledger
	errs    chan error
	ctx     context.Context
	stop    context.CancelFunc
	clients sync.WaitGroup
	created atomic.Int64  // number of acknowledged creations
	pause   time.Duration // between the actions of a client

	ignoreConnectionErrors bool // continue after a connection error, because other nodes may respond
}

// lastID makes orders and process ids unique.
var lastID atomic.Int64

func newWorkload(t *testing.T, s *server, l *ledger) *workload {
	w := &workload{s: s, l: l, errs: make(chan error, 1)}
	w.ctx, w.stop = context.WithCancel(t.Context())
	return w
}

func (w *workload) startClients(random *rand.Rand) {
	for range 4 {
		w.run(random.Uint64(), createInstance)
	}
	for range 2 {
		w.run(random.Uint64(), completeJobs)
	}
	w.run(random.Uint64(), completeUserTasks)
}

func (w *workload) run(seed uint64, each func(*workload, *rand.Rand) bool) {
	w.clients.Go(func() {
		random := rand.New(rand.NewPCG(seed, 1))
		for w.ctx.Err() == nil && (each(w, random) || w.ignoreConnectionErrors) {
			<-time.After(w.pause)
		}
	})
}

// awaitProgress waits until some more creations are acknowledged.
func (w *workload) awaitProgress(t *testing.T) {
	t.Helper()
	goal := w.created.Load() + 12
	retry(t, func() error {
		if missing := goal - w.created.Load(); missing > 0 {
			return fmt.Errorf("%d more creations must succeed", missing)
		}
		return nil
	})
}

// finish stops the clients and returns the first wrong response.
func (w *workload) finish() error {
	w.stop()
	w.clients.Wait()
	select {
	case err := <-w.errs:
		return err
	default:
		return nil
	}
}

func (w *workload) fail(format string, args ...any) bool {
	select {
	case w.errs <- fmt.Errorf(format, args...):
	default:
	}
	return false
}

// isTransient reports whether status is to be expected under load.
func isTransient(status int) bool {
	return status == http.StatusServiceUnavailable || status == http.StatusGatewayTimeout
}

// createInstance starts a random process, and sometimes cancels it, publishes its message or deploys a model. Like the
// other actions, it reports whether the client should continue.
func createInstance(w *workload, random *rand.Rand) bool {
	kinds := []string{"job", "task", "message", "timer", "straight"}
	kind := kinds[random.IntN(len(kinds))]
	order := fmt.Sprintf("order-%d", lastID.Add(1))
	status, result, err := w.s.call(http.MethodPost, "/v2/process-instances",
		map[string]any{"processDefinitionId": kind, "variables": map[string]any{"order": order}})
	w.l.recordResponse(w.l.creations, order, classify(status, err))
	switch {
	case err != nil || isTransient(status):
		return err == nil
	case status != http.StatusOK:
		return w.fail("create %s: status %d, %v", kind, status, result)
	}
	key := result["processInstanceKey"].(string)
	if err := w.l.recordCreation(key, kind, order); err != nil {
		return w.fail("%v", err)
	}
	w.created.Add(1)
	if kind == "straight" {
		if err := w.l.recordEnd(key, kind, "completed"); err != nil {
			return w.fail("%v", err)
		}
	}
	switch {
	case kind == "message":
		return w.publish(order)
	case kind != "straight" && kind != "timer" && random.IntN(20) == 0:
		return w.endInstance(http.MethodPost, "/v2/process-instances/"+key+"/cancellation", nil, key, kind, "terminated")
	case random.IntN(200) == 0:
		return w.deploy()
	}
	return true
}

// endInstance sends a command that ends an instance and records the outcome.
func (w *workload) endInstance(method, path string, body any, key, process, how string) bool {
	status, result, err := w.s.call(method, path, body)
	switch {
	case err != nil || isTransient(status):
		if classify(status, err) == unknown {
			w.l.recordPossibleEnd(key, process)
		}
		return err == nil
	// another client, or an unanswered command, was first
	case status == http.StatusNotFound || status == http.StatusConflict:
		return true
	case status != http.StatusNoContent:
		return w.fail("%s %s: status %d, %v", method, path, status, result)
	}
	if err := w.l.recordEnd(key, process, how); err != nil {
		return w.fail("%v", err)
	}
	return true
}

const publicationPath = "/v2/messages/publication"

// messageFor returns the message of an order. It is buffered for a day, so its id can be checked later.
func messageFor(order string) map[string]any {
	return map[string]any{"name": "paid", "correlationKey": order, "messageId": order, "timeToLive": 86_400_000}
}

func (w *workload) publish(order string) bool {
	status, result, err := w.s.call(http.MethodPost, publicationPath, messageFor(order))
	w.l.recordResponse(w.l.publications, order, classify(status, err))
	switch {
	case err != nil || isTransient(status):
		return err == nil
	case status != http.StatusOK:
		return w.fail("publish %s: status %d, %v", order, status, result)
	}
	w.l.addTo(w.l.messages, order)
	return true
}

func (w *workload) deploy() bool {
	id := fmt.Sprintf("extra-%d", lastID.Add(1))
	status, result, err := w.s.deploy(id+".bpmn", strings.ReplaceAll(models["straight"], `id="straight"`, `id="`+id+`"`))
	switch {
	case err != nil || isTransient(status):
		return err == nil
	case status != http.StatusOK:
		return w.fail("deploy: status %d, %v", status, result)
	}
	w.l.addTo(w.l.deployed, id)
	return true
}

func completeJobs(w *workload, random *rand.Rand) bool {
	status, result, err := w.s.call(http.MethodPost, "/v2/jobs/activation",
		map[string]any{"type": "work", "timeout": 1000, "maxJobsToActivate": 1 + random.IntN(16), "requestTimeout": 200})
	switch {
	case err != nil || isTransient(status):
		return err == nil
	case status != http.StatusOK:
		return w.fail("activate: status %d, %v", status, result)
	}
	for _, j := range result["jobs"].([]any) {
		job := j.(map[string]any)
		path := "/v2/jobs/" + job["jobKey"].(string)
		if random.IntN(10) == 0 { // fail some jobs so that they are retried
			if _, _, err := w.s.call(http.MethodPost, path+"/failure",
				map[string]any{"retries": 3, "errorMessage": "try again"}); err != nil {
				return false
			}
			continue
		}
		if !w.endInstance(http.MethodPost, path+"/completion", map[string]any{"variables": map[string]any{"worked": true}},
			job["processInstanceKey"].(string), "job", "completed") {
			return false
		}
	}
	return true
}

func completeUserTasks(w *workload, random *rand.Rand) bool {
	status, result, err := w.s.call(http.MethodPost, "/v2/user-tasks/search",
		map[string]any{"filter": map[string]any{"state": "CREATED"}, "page": map[string]any{"limit": 10}})
	switch {
	case err != nil || isTransient(status):
		return err == nil
	case status != http.StatusOK:
		return w.fail("search user tasks: status %d, %v", status, result)
	}
	for _, i := range result["items"].([]any) {
		task := i.(map[string]any)
		if !w.endInstance(http.MethodPost, "/v2/user-tasks/"+task["userTaskKey"].(string)+"/completion", map[string]any{},
			task["processInstanceKey"].(string), "task", "completed") {
			return false
		}
	}
	return true
}

func deployAll(t *testing.T, s *server) {
	t.Helper()
	for name, content := range models {
		retry(t, func() error {
			status, result, err := s.deploy(name+".bpmn", content)
			if err == nil && status != http.StatusOK {
				return fmt.Errorf("deploy %s: status %d, %v", name, status, result)
			}
			return err
		})
	}
}
