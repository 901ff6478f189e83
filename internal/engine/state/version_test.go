package state

import (
	"testing"
)

// counting counts the keys that are visited.
type counting struct {
	*Memory
	visited int
}

func (c *counting) Scan(lower, upper []byte, visit func(key, value []byte) bool) {
	c.Memory.Scan(lower, upper, func(k, v []byte) bool { c.visited++; return visit(k, v) })
}

// The newest version of a process is found at once, and so is who waits for a message, however many there are.
func TestWhatIsAskedOftenIsFoundAtOnce(t *testing.T) {
	kv := &counting{Memory: NewMemory()}
	tx := NewTx(kv, 1)
	for v := int32(1); v <= 1000; v++ {
		d := &Definition{}
		d.Key, d.TenantID, d.ID, d.Version = int64(v), "t", "p", v
		tx.PutDefinition(d)
		tx.PutMessageSub(&MessageSub{Key: int64(v), Name: "m", CorrelationKey: "k", Tenant: "t", ProcessID: "p"})
	}
	tx.PutMessageSub(&MessageSub{Key: 2000, Name: "m", CorrelationKey: "k", Tenant: "t", ProcessID: "a", Message: 7})
	tx.PutMessageSub(&MessageSub{Key: 2001, Name: "m", CorrelationKey: "k", Tenant: "t", ProcessID: "a"})
	kv.visited = 0
	if d := tx.DefinitionVersion("t", "p", -1); d == nil || d.Version != 1000 {
		t.Errorf("the newest version is %+v, want 1000", d)
	}
	if subs := tx.OpenSubs("t", "m", "k"); len(subs) != 2 || subs[0].Key != 1 || subs[1].Key != 2001 {
		t.Errorf("one instance of each process waits first, found %d: %+v", len(subs), subs)
	}
	if kv.visited > 10 {
		t.Errorf("%d rows were visited for two questions", kv.visited)
	}
}
