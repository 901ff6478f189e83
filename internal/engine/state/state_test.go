package state

import (
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// TestEncodingRoundTrips detects fields that a Fields method omits.
func TestEncodingRoundTrips(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, v := range []codec.Fields{new(Instance), new(Process), new(Join), new(Timer), new(UserTask), new(Message),
		new(MessageSub),
		new(ProcessSub), new(StartSub), new(SignalSub), new(Meta), new(Distribution), new(Blob), new(Variable),
		new(Definition),
		new(Resource), new(Decision), new(record.Job), new(record.Incident), new(record.ProcessInstance),
		new(record.ElementInstance),
		new(record.Variable), new(record.MessageSubscription), new(record.Correlation), new(record.ProcessDefinition),
		new(record.DecisionInstance), new(record.DecisionRequirements), new(record.Form), new(BatchOperation)} {
		fill(r, reflect.ValueOf(v).Elem())
		again := reflect.New(reflect.TypeOf(v).Elem())
		data := codec.Encode(v)
		if err := codec.Decode(data, again.Interface().(codec.Fields)); err != nil {
			t.Errorf("%T: %v", v, err)
			continue
		}
		if !reflect.DeepEqual(v, again.Interface()) {
			t.Errorf("%T decodes as\n%+v, want\n%+v", v, again.Interface(), v)
		}
		for cut := range data { // truncated data must not cause a panic
			_ = codec.Decode(data[:cut], reflect.New(reflect.TypeOf(v).Elem()).Interface().(codec.Fields))
		}
	}
}

// fill gives every field a value that is not zero.
func fill(r *rand.Rand, v reflect.Value) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			fill(r, v.Field(i))
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		for i := range 2 {
			fill(r, v.Index(i))
		}
	case reflect.String:
		v.SetString(fmt.Sprintf("text%d", r.IntN(1000)))
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Uint8, reflect.Uint64:
		v.SetUint(1 + uint64(r.IntN(200)))
	case reflect.Int32, reflect.Int64, reflect.Int:
		v.SetInt(-1 - int64(r.IntN(1<<20)))
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(r, v.Elem())
	}
}

func TestMessageIndexHandlesArbitraryStrings(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 4))
	texts := []string{"", "a", "ab", "a\x00", "a\x00b", "\x00", "\x00\x01", "a\xff", "\xff", "a\x00\xff", "\x00\xff", "é"}
	text := func() string { return texts[r.IntN(len(texts))] }
	tx := NewTx(NewMemory(), 1)
	other := NewTx(tx.kv, 2)
	want := map[[3]string][]int64{}
	messages := map[int64]*Message{}
	for key := int64(1); key <= 400; key++ {
		m := &Message{
			Key:            key,
			Tenant:         text(),
			Name:           text(),
			CorrelationKey: text(),
			ID:             text(),
			ExpiresAt:      int64(r.IntN(100) - 50),
		}
		tx.Messages.Put(m)
		messages[key] = m
		at := [3]string{m.Tenant, m.Name, m.CorrelationKey}
		want[at] = append(want[at], key)
		if r.IntN(3) == 0 {
			gone := want[at][0]
			tx.Messages.Delete(messages[gone])
			want[at] = want[at][1:]
			delete(messages, gone)
		}
	}
	for at, keys := range want {
		found := func(tx *Tx, after int64) (out []int64) {
			tx.Messages.Each(at[0], at[1], at[2], after, func(key int64) bool { out = append(out, key); return true })
			return out
		}
		if got := found(tx, 0); !slices.Equal(got, keys) {
			t.Errorf("messages of %q are %v, found %v", at, keys, got)
		}
		if len(keys) > 1 && !slices.Equal(found(tx, keys[0]), keys[1:]) {
			t.Errorf("messages of %q after the first are %v, found %v", at, keys[1:], found(tx, keys[0]))
		}
		if got := found(other, 0); len(got) > 0 {
			t.Errorf("partition 2 finds messages of partition 1: %v", got)
		}
	}
	last, due := int64(-1<<63), 0
	tx.EachDue(-1<<63, func(d Due) bool {
		if d.At < last || messages[d.Key] == nil {
			t.Errorf("%+v is out of order, or its message is gone", d)
		}
		last = d.At
		due++
		return true
	})
	if due != len(messages) {
		t.Errorf("%d messages expire, found %d", len(messages), due)
	}
	for _, m := range messages {
		tx.Messages.Delete(m)
	}
	if n := tx.kv.(*Memory).Len(); n > 0 {
		t.Errorf("%d keys are left of deleted messages", n)
	}
}

func TestVersionsAreIndexedAndNeverReused(t *testing.T) {
	tx := NewTx(NewMemory(), 1)
	put := func(key int64, id, tag string) *Definition {
		d := &Definition{
			ProcessDefinition: record.ProcessDefinition{
				Key:        key,
				ID:         id,
				TenantID:   "t",
				VersionTag: tag,
				Version:    tx.Deployments.NextVersion("t", "process", id),
			},
		}
		tx.Deployments.PutDefinition(d)
		return d
	}
	first, second, third := put(1, "p", "x"), put(2, "p", "x"), put(3, "p", "")
	put(4, "p2", "")
	for _, c := range []struct {
		got, want *Definition
	}{
		{tx.Deployments.DefinitionVersion("t", "p", -1), third},
		{tx.Deployments.DefinitionVersion("t", "p", 1), first},
		{tx.Deployments.DefinitionByTag("t", "p", "x"), second},
		{tx.Deployments.DefinitionVersion("t", "p", 4), nil},
		{tx.Deployments.DefinitionVersion("u", "p", -1), nil},
		{tx.Deployments.DefinitionByTag("t", "p2", "x"), nil},
	} {
		if (c.got == nil) != (c.want == nil) || c.got != nil && c.got.Key != c.want.Key {
			t.Errorf("found %+v, want %+v", c.got, c.want)
		}
	}
	tx.Deployments.DeleteDefinition(third)
	if d := tx.Deployments.DefinitionVersion("t", "p", -1); d == nil || d.Key != 2 {
		t.Errorf("after the newest is deleted, the newest is %+v", d)
	}
	if d := put(5, "p", ""); d.Version != 4 {
		t.Errorf("a new version is %d, want 4", d.Version)
	}
}

func TestNextTicketRespectsBounds(t *testing.T) {
	tx := NewTx(NewMemory(), 1)
	for _, ticket := range []int64{5, 9, 1 << 62} {
		tx.Queues.AddTicket(ticket, 10*ticket)
	}
	for _, c := range []struct{ from, to, want int64 }{
		{0, 8, 5},
		{6, 9, 9},
		{6, 8, 0},
		{10, 1<<62 - 1, 0},
		{10, math.MaxInt64, 1 << 62},
		{9, 8, 0},
	} {
		if ticket, _, found := tx.Queues.NextTicket(c.from, c.to); ticket != c.want || found != (c.want != 0) {
			t.Errorf("from %d to %d: %d, %v; want %d", c.from, c.to, ticket, found, c.want)
		}
	}
}
