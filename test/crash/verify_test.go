//go:build integration

package crash

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
)

// verify checks that the server shows every acknowledged effect once, and no refused one. No client may be running.
func (l *ledger) verify(t *testing.T, s *server) {
	t.Helper()
	l.verifyInstances(t, s)
	for id := range l.messages {
		s.mustCall(t, http.MethodPost, publicationPath, messageFor(id), http.StatusConflict)
	}
	clear(l.messages)
	for id := range l.deployed {
		process := map[string]any{"processDefinitionId": id}
		if found := s.search(t, "process-definitions", process); len(found) != 1 {
			t.Errorf("process %s was deployed once and has %d versions", id, len(found))
		}
		s.mustCall(t, http.MethodPost, "/v2/process-instances", process, http.StatusOK)
	}
	clear(l.deployed)
	if t.Failed() {
		t.FailNow()
	}
}

func (l *ledger) verifyInstances(t *testing.T, s *server) {
	t.Helper()
	states, keys := map[any]any{}, keysByOrder(t, s)
	for _, instance := range s.search(t, "process-instances", nil) {
		states[instance["processInstanceKey"]] = instance["state"]
	}
	for order, key := range keys {
		if l.creations[order] == refused {
			t.Errorf("the creation of %s was refused, but instance %s exists", order, key)
		}
	}
	for key, e := range l.instances {
		state, exists := states[key].(string)
		if !exists || e.order != "" && keys[e.order] != key {
			t.Errorf("instance %s of %s (%s) was acknowledged and is gone", key, e.process, e.order)
		} else if wrong := l.contradiction(e, state); wrong != "" {
			t.Errorf("instance %s of %s is %s, but %s", key, e.process, state, wrong)
		}
	}
}

// keysByOrder returns the instance of each order. Clients send each creation once, so a second instance is an error.
func keysByOrder(t *testing.T, s *server) map[string]string {
	t.Helper()
	keys := map[string]string{}
	for _, variable := range s.search(t, "variables", map[string]any{"name": "order"}) {
		order, key := strings.Trim(variable["value"].(string), `"`), variable["processInstanceKey"].(string)
		if keys[order] != "" {
			t.Errorf("the creation of %s was applied twice: instances %s and %s", order, keys[order], key)
		}
		keys[order] = key
	}
	return keys
}

// contradiction returns why the state of an instance conflicts with the responses to its commands, or "".
func (l *ledger) contradiction(e *ledgerEntry, state string) string {
	switch {
	// an unacknowledged cancellation won the race
	case e.outcome == "completed" && e.mayHaveEnded && state == "TERMINATED":
	case e.outcome == "completed" && state != "COMPLETED":
		return "its completion was acknowledged"
	case e.outcome == "terminated" && state != "TERMINATED":
		return "its cancellation was acknowledged"
	case l.publications[e.order] == refused && state != "ACTIVE":
		return "its message was refused"
	case e.outcome == "" && !e.mayHaveEnded && e.process != "timer" && e.process != "message" && state != "ACTIVE":
		return "no command ended it"
	}
	return ""
}

// drain completes all instances and checks that no work is left. It does not repeat acknowledged messages, so each of
// those must complete its instance by itself.
func (l *ledger) drain(t *testing.T, s *server) {
	t.Helper()
	w, random := newWorkload(t, s, l), rand.New(rand.NewPCG(*seed, 99))
	orders := map[any]string{}
	retry(t, func() error {
		completeJobs(w, random)
		completeUserTasks(w, random)
		active := s.search(t, "process-instances", map[string]any{"state": "ACTIVE"})
		if len(active) == 0 {
			return nil
		}
		if slices.ContainsFunc(active, func(i map[string]any) bool { return orders[i["processInstanceKey"]] == "" }) {
			for order, key := range keysByOrder(t, s) {
				orders[key] = order
			}
		}
		for _, instance := range active {
			order := orders[instance["processInstanceKey"]]
			if instance["processDefinitionId"] == "message" && l.publications[order] != acknowledged {
				s.mustCall(t, http.MethodPost, publicationPath, messageFor(order), http.StatusOK, http.StatusConflict)
				l.publications[order] = acknowledged
			}
		}
		return fmt.Errorf("%d instances do not finish, such as %v", len(active), active[0])
	})
	check(t, w.finish())
	l.verify(t, s)
	for kind, state := range map[string]string{"incidents": "ACTIVE", "user-tasks": "CREATED"} {
		if left := s.search(t, kind, map[string]any{"state": state}); len(left) > 0 {
			t.Errorf("%d %s are left, such as %v", len(left), kind, left[0])
		}
	}
	count := map[response]int{}
	for _, r := range l.creations {
		count[r]++
	}
	t.Logf("creations: %d acknowledged, %d refused, %d with an unknown outcome; %d messages",
		count[acknowledged], count[refused], count[unknown], len(l.publications))
}
