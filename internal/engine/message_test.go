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

// TestKeptMessagesAreLookedAtOnce sends messages that are kept to an instance that takes them all: with each, it had looked again at all that it had before.
func TestKeptMessagesAreLookedAtOnce(t *testing.T) {
	w := newWorld(1)
	deployText(t, w, `process p
start s -> service a type=a -> end e
boundary b on a message=m key="=k" non-interrupting -> end be`)
	w.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1, Variables: []byte(`{"k":"x"}`)})
	for range 3 {
		id := w.send(1, &engine.PublishMessage{Name: "m", CorrelationKey: "x", TimeToLive: 3_600_000})[0]
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		var sub *state.MessageSub
		w.part(1).tx().Inspect(func(e state.Entry) {
			if s, ok := e.Value.(*state.MessageSub); ok {
				sub = s
			}
		})
		if published, ok := w.replies[id].value.(*engine.Published); !ok || sub == nil || sub.Message != 0 || sub.After != published.Key {
			t.Fatalf("the answer is %+v, the subscription %+v", w.replies[id], sub)
		}
	}
}

// TestALoopTakesEachKeptMessage lets an instance wait anew after each message: it gets all that are kept, in order, also one that came for an instance that was gone.
func TestALoopTakesEachKeptMessage(t *testing.T) {
	w := newWorld(1)
	deployText(t, w, `process p
start s -> exclusive g -> catch c message=m key="=k" -> g`)
	var taken []int64
	w.observed = func(r record.Record) {
		if c, ok := r.(*record.Correlation); ok {
			taken = append(taken, c.MessageKey)
		}
	}
	var sent []int64
	publish := func() {
		id := w.send(1, &engine.PublishMessage{Name: "m", CorrelationKey: "x", TimeToLive: 3_600_000})[0]
		sent = append(sent, w.replies[id].value.(*engine.Published).Key)
	}
	settle := func() {
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
	}
	start := func() int64 {
		id := w.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1, Variables: []byte(`{"k":"x"}`)})[0]
		return w.replies[id].value.(*engine.Created).Key
	}
	first := start()
	settle()
	publish()
	publish()
	settle()
	publish() // on its way when the instance is cancelled
	w.send(1, &engine.CancelInstance{Key: first})
	settle()
	publish()
	start()
	settle()
	publish()
	settle()
	if !slices.Equal(taken, sent) {
		t.Errorf("messages %v were taken of %v", taken, sent)
	}
}

// TestAMigratedInstanceHasHadMessagesOfAnotherProcess lets one wait in a process that has never had the message which is kept: it stays there for the next instance.
func TestAMigratedInstanceHasHadMessagesOfAnotherProcess(t *testing.T) {
	w := newWorld(1)
	var target int64
	for _, id := range []string{"p", "q"} {
		xml, err := modelXML("process " + id + `
start s -> catch c message=m key="=k" -> end e`)
		if err != nil {
			t.Fatal(err)
		}
		d, rejection, err := w.deploy(&deployment.File{Name: id + ".bpmn", Content: []byte(xml)})
		if err != nil || rejection != nil {
			t.Fatal(err, rejection)
		}
		target = d.Processes[0].Key
	}
	taken := map[int64][]int64{} // by process instance
	w.observed = func(r record.Record) {
		if c, ok := r.(*record.Correlation); ok {
			taken[c.ProcessInstance] = append(taken[c.ProcessInstance], c.MessageKey)
		}
	}
	do := func(c engine.Command) any {
		id := w.send(1, c)[0]
		if err := w.settle(); err != nil || w.replies[id].refused != nil {
			t.Fatal(err, w.replies[id].refused)
		}
		return w.replies[id].value
	}
	start := func(process string) int64 {
		return do(&engine.CreateInstance{ProcessID: process, Version: -1, Variables: []byte(`{"k":"x"}`)}).(*engine.Created).Key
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
