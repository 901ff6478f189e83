package state

import (
	"testing"
)

// countingKV counts the keys that scans visit.
type countingKV struct {
	*Memory
	visited int
}

func (c *countingKV) Scan(lower, upper []byte, visit func(key, value []byte) bool) {
	c.Memory.Scan(lower, upper, func(k, v []byte) bool { c.visited++; return visit(k, v) })
}

// TestFrequentLookupsReadFewRows covers the latest version of a process and the subscriptions to a message.
func TestFrequentLookupsReadFewRows(t *testing.T) {
	kv := &countingKV{Memory: NewMemory()}
	tx := NewTx(kv, 1)
	for v := int32(1); v <= 1000; v++ {
		d := &Definition{}
		d.Key, d.TenantID, d.ID, d.Version = int64(v), "t", "p", v
		tx.Deployments.PutDefinition(d)
		tx.Subscriptions.PutMessage(&MessageSub{Key: int64(v), Name: "m", CorrelationKey: "k", Tenant: "t", ProcessID: "p"})
	}
	tx.Subscriptions.PutMessage(&MessageSub{
		Key:            2000,
		Name:           "m",
		CorrelationKey: "k",
		Tenant:         "t",
		ProcessID:      "a",
		Message:        7,
	})
	tx.Subscriptions.PutMessage(&MessageSub{Key: 2001, Name: "m", CorrelationKey: "k", Tenant: "t", ProcessID: "a"})
	kv.visited = 0
	if d := tx.Deployments.DefinitionVersion("t", "p", -1); d == nil || d.Version != 1000 {
		t.Errorf("the newest version is %+v, want 1000", d)
	}
	subs := tx.Subscriptions.IdlePerProcess(&Message{Tenant: "t", Name: "m", CorrelationKey: "k"})
	if len(subs) != 2 || subs[0].Key != 1 || subs[1].Key != 2001 {
		t.Errorf("want one subscription per process, got %d: %+v", len(subs), subs)
	}
	if kv.visited > 10 {
		t.Errorf("%d rows were visited for two lookups", kv.visited)
	}
}
