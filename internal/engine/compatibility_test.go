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
		tc := newTestCluster(1)
		tc.partition(1).engine.Options().GatewayDocumentOrder = documentOrder
		deployText(t, tc, `start s -> exclusive g
			g -> [default] service d type=default
			g -> [=true] service a type=first
			g -> [=true] service b type=last`)
		tc.send(1, &engine.CreateInstance{ProcessID: "p"})
		if got := newestOf(takeSnapshot(tc.partition(1)).jobs).Type; got != want {
			t.Errorf("document order %t: took the %s flow, want the %s", documentOrder, got, want)
		}
	}
}

func TestCandidateGroupNamesAreResolved(t *testing.T) {
	tc := newTestCluster(2)
	for id, name := range map[string]string{"front": "Front Desk", "back": "front", "east": "Sales", "west": "Sales"} {
		group := identity.Container{Ref: identity.Ref{Type: identity.TypeGroup, ID: id}, Name: name}
		tc.send(1, &globaltables.ChangeContainer{Change: globaltables.Create, Container: group})
	}
	deployText(t, tc, `start s -> user u groups="Front Desk, Sales, unknown"`)
	tc.send(2, &engine.CreateInstance{ProcessID: "p"})
	expect := func(want ...string) {
		t.Helper()
		if got := newestOf(takeSnapshot(tc.partition(2)).tasks).CandidateGroups; !slices.Equal(got, want) {
			t.Errorf("candidate groups are %q, want %q", got, want)
		}
	}
	expect("front", "Sales", "unknown")
	for _, entry := range []string{"front", "Front Desk"} { // the id "front" wins over the name "front"
		key := newestOf(takeSnapshot(tc.partition(2)).tasks).Key
		tc.send(2, &engine.UpdateTask{Key: key, TaskChange: engine.TaskChange{CandidateGroups: &[]string{entry}}})
		expect("front")
	}
}

func TestFailedJobKeepsNegativeRetries(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, `start s -> service a type=work`)
	tc.send(1, &engine.CreateInstance{ProcessID: "p"})
	tc.send(1, &engine.FailJob{Key: newestOf(takeSnapshot(tc.partition(1)).jobs).Key, Retries: -1})
	after := takeSnapshot(tc.partition(1))
	if retries := newestOf(after.jobs).Retries; retries != -1 || len(after.incidents) != 1 {
		t.Errorf("got %d retries and %d incidents, want -1 and 1", retries, len(after.incidents))
	}
}
