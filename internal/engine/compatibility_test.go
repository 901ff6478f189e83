package engine_test

import (
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

func TestGatewayDocumentOrder(t *testing.T) {
	for documentOrder, want := range map[bool]string{false: "last", true: "first"} {
		w := newWorld(1)
		w.part(1).e.Options().GatewayDocumentOrder = documentOrder
		deployText(t, w, `start s -> exclusive g
			g -> [default] service d type=default
			g -> [=true] service a type=first
			g -> [=true] service b type=last`)
		w.send(1, &engine.CreateInstance{ProcessID: "p"})
		if got := newestOf(takePicture(w.part(1)).jobs).Type; got != want {
			t.Errorf("document order %t: took the %s flow, want the %s", documentOrder, got, want)
		}
	}
}

func TestCandidateGroupNamesAreResolved(t *testing.T) {
	w := newWorld(2)
	for id, name := range map[string]string{"front": "Front Desk", "back": "front", "east": "Sales", "west": "Sales"} {
		group := identity.Body{Ref: identity.Ref{Type: identity.IsGroup, ID: id}, Name: name}
		w.send(1, &globaltables.ChangeBody{Change: globaltables.Create, Body: group})
	}
	deployText(t, w, `start s -> user u groups="Front Desk, Sales, unknown"`)
	w.send(2, &engine.CreateInstance{ProcessID: "p"})
	expect := func(want ...string) {
		t.Helper()
		if got := newestOf(takePicture(w.part(2)).tasks).CandidateGroups; !slices.Equal(got, want) {
			t.Errorf("candidate groups are %q, want %q", got, want)
		}
	}
	expect("front", "Sales", "unknown")
	for _, entry := range []string{"front", "Front Desk"} { // the id "front" wins over the name "front"
		key := newestOf(takePicture(w.part(2)).tasks).Key
		w.send(2, &engine.UpdateTask{Key: key, TaskChange: engine.TaskChange{CandidateGroups: &[]string{entry}}})
		expect("front")
	}
}

func TestFailedJobKeepsNegativeRetries(t *testing.T) {
	w := newWorld(1)
	deployText(t, w, `start s -> service a type=work`)
	w.send(1, &engine.CreateInstance{ProcessID: "p"})
	w.send(1, &engine.FailJob{Key: newestOf(takePicture(w.part(1)).jobs).Key, Retries: -1})
	after := takePicture(w.part(1))
	if retries := newestOf(after.jobs).Retries; retries != -1 || len(after.incidents) != 1 {
		t.Errorf("got %d retries and %d incidents, want -1 and 1", retries, len(after.incidents))
	}
}
