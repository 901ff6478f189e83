package engine_test

import (
	"reflect"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

func TestSubscriptionCursorSkipsCorrelatedMessages(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, `process p
start s -> service a type=a -> end e
boundary b on a message=m key="=k" non-interrupting -> end be`)
	tc.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1, Variables: []byte(`{"k":"x"}`)})
	for range 3 {
		id := tc.send(1, &engine.PublishMessage{Name: "m", CorrelationKey: "x", TimeToLive: 3_600_000})[0]
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		var sub *state.MessageSub
		tc.partition(1).state().Inspect(func(e state.Entry) {
			if s, ok := e.Value.(*state.MessageSub); ok {
				sub = s
			}
		})
		if published, ok := tc.replies[id].value.(*engine.Published); !ok || sub == nil || sub.Message != 0 ||
			sub.After != published.Key {
			t.Fatalf("the response is %+v, the subscription %+v", tc.replies[id], sub)
		}
	}
}

// TestLoopConsumesBufferedMessagesInOrder includes a message published just before a cancellation.
func TestLoopConsumesBufferedMessagesInOrder(t *testing.T) {
	tc := newTestCluster(1)
	deployText(t, tc, `process p
start s -> exclusive g -> catch c message=m key="=k" -> g`)
	var taken []int64
	tc.onRecord = func(r record.Record) {
		if c, ok := r.(*record.Correlation); ok {
			taken = append(taken, c.MessageKey)
		}
	}
	var sent []int64
	publish := func() {
		id := tc.send(1, &engine.PublishMessage{Name: "m", CorrelationKey: "x", TimeToLive: 3_600_000})[0]
		sent = append(sent, tc.replies[id].value.(*engine.Published).Key)
	}
	settle := func() {
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
	}
	start := func() int64 {
		id := tc.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1, Variables: []byte(`{"k":"x"}`)})[0]
		return tc.replies[id].value.(*engine.Created).Key
	}
	first := start()
	settle()
	publish()
	publish()
	settle()
	publish() // published just before the cancellation
	tc.send(1, &engine.CancelInstance{Key: first})
	settle()
	publish()
	start()
	settle()
	publish()
	settle()
	if !slices.Equal(taken, sent) {
		t.Errorf("correlated messages %v, want %v", taken, sent)
	}
}

func TestMigrationKeepsBufferedMessageForTargetProcess(t *testing.T) {
	tc := newTestCluster(1)
	var target int64
	for _, id := range []string{"p", "q"} {
		xml, err := modelXML("process " + id + `
start s -> catch c message=m key="=k" -> end e`)
		if err != nil {
			t.Fatal(err)
		}
		d, rejection, err := tc.deploy(&deployment.File{Name: id + ".bpmn", Content: []byte(xml)})
		if err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
		target = d.Processes[0].Key
	}
	taken := map[int64][]int64{} // by process instance
	tc.onRecord = func(r record.Record) {
		if c, ok := r.(*record.Correlation); ok {
			taken[c.ProcessInstance] = append(taken[c.ProcessInstance], c.MessageKey)
		}
	}
	do := func(c engine.Command) any {
		id := tc.send(1, c)[0]
		if err := tc.runUntilIdle(); err != nil || tc.replies[id].rejection != nil {
			t.Fatal(err, tc.replies[id].rejection)
		}
		return tc.replies[id].value
	}
	start := func(process string) int64 {
		return do(&engine.CreateInstance{
			ProcessID: process,
			Version:   -1,
			Variables: []byte(`{"k":"x"}`),
		}).(*engine.Created).Key
	}
	publish := func() int64 {
		return do(&engine.PublishMessage{Name: "m", CorrelationKey: "x", TimeToLive: 3_600_000}).(*engine.Published).Key
	}
	first := start("p")
	buffered := publish()
	moved := start("p")
	do(&migration.MigrateInstance{Key: moved, Target: target, Mapping: []migration.Mapping{{From: "c", To: "c"}}})
	second := publish()
	next := start("q")
	if want := map[int64][]int64{first: {buffered}, moved: {second}, next: {buffered}}; !reflect.DeepEqual(taken, want) {
		t.Errorf("instances took %v, expected %v", taken, want)
	}
}
