package state

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
)

// TestCacheMatchesStore runs the same random operations, also nested in scans, with and without a cache.
func TestCacheMatchesStore(t *testing.T) {
	for seed := range uint64(30) {
		c := NewCache([]int{2000, 1 << 20}[seed%2])
		cached, plain := NewMemory(), NewMemory()
		for transaction := range uint64(20) {
			seed := 20*seed + transaction
			if !slices.Equal(randomReads(seed, c.Wrap(cached)), randomReads(seed, plain)) {
				t.Fatalf("seed %d: the cache changes the results of reads", seed)
			}
			if c.Flush(); !maps.Equal(cached.values, plain.values) {
				t.Fatalf("seed %d: the cache changes the content of the store", seed)
			}
		}
		size := 0
		for _, g := range c.groups {
			size += cacheOverhead
			for _, r := range g.rows {
				size += len(r.key) + len(r.value) + cacheOverhead
			}
		}
		if size != c.bytes || size > c.limit {
			t.Errorf("seed %d: the cache has %d bytes, counts %d and is limited to %d", seed, size, c.bytes, c.limit)
		}
	}
}

func TestCacheSkipsUnchangedRows(t *testing.T) {
	c, store := NewCache(1<<20), &writeLog{KV: NewMemory()}
	for _, parent := range []int64{7, 7, 8, 8, 7} {
		NewTx(c.Wrap(store), 1).PutProcess(&Process{Key: 1, Parent: parent})
		c.Flush()
	}
	if parent := NewTx(store, 1).Process(1).Parent; len(store.writes) != 3 || parent != 7 {
		t.Errorf("the store has parent %d after %d writes, want 7 after 3", parent, len(store.writes))
	}
}

func TestCacheSkipsVariablesThatDoNotOutliveTheTransaction(t *testing.T) {
	c, store := NewCache(1<<20), &writeLog{KV: NewMemory()}
	tx := NewTx(c.Wrap(store), 1)
	tx.DeclareNoVariables(1)
	tx.PutVariable(1, "a", &Variable{})
	tx.PutVariable(1, "b", &Variable{})
	tx.DeleteVariables(1)
	if c.Flush(); len(store.writes) > 0 {
		t.Errorf("the store received %q, want nothing", store.writes)
	}
}

// randomReads performs random operations on kv and returns the results of the reads.
func randomReads(seed uint64, kv KV) (reads []string) {
	r, tx := rand.New(rand.NewPCG(seed, 1)), NewTx(kv, 1)
	var operate func()
	operate = func() {
		key, name := 254+r.Int64N(3), []string{"", "a", "ab", "b"}[r.IntN(4)]
		switch r.IntN(14) {
		case 0, 1, 2:
			size := r.IntN(20) + r.IntN(50)/49*maxGroupBytes
			tx.PutVariable(key, name, &Variable{Key: r.Int64(), Value: make([]byte, size)})
		case 3:
			tx.DeleteVariables(key)
			tx.DeclareNoVariables(key)
		case 4:
			tx.delete(tx.variableKey(key, name))
		case 5, 6:
			tx.EachVariable(key, func(name string, v *Variable) bool {
				if r.IntN(3) == 0 {
					operate()
				}
				reads = append(reads, fmt.Sprint(name, v.Key, len(v.Value)))
				return r.IntN(8) > 0
			})
		case 7:
			tx.PutProcess(&Process{Key: key, Parent: r.Int64N(2)})
		case 8:
			tx.DeleteProcess(key)
		case 9:
			tx.SetMeta(&Meta{Position: r.Int64N(2)})
		case 10:
			reads = append(reads, fmt.Sprint(tx.Meta().Position))
		default:
			if v := tx.Variable(key, name); v != nil {
				reads = append(reads, fmt.Sprint(v.Key))
			}
			reads = append(reads, fmt.Sprint(tx.Process(key)))
		}
	}
	for range 100 {
		operate()
	}
	return reads
}

func TestCacheAnswersWithoutStore(t *testing.T) {
	c := NewCache(1 << 20)
	tx := NewTx(c.Wrap(NewMemory()), 1)
	tx.PutProcess(&Process{Key: 1})
	tx.DeclareNoVariables(1)
	tx.PutVariable(1, "a", &Variable{})
	c.Flush()

	tx, count := NewTx(c.Wrap(nil), 1), 0
	tx.EachVariable(1, func(string, *Variable) bool { count++; return true })
	if count != 1 || tx.Process(1) == nil || tx.Variable(1, "a") == nil || tx.Variable(1, "b") != nil {
		t.Error("the cache does not return what was written")
	}
	if c.Reset(); NewTx(c.Wrap(NewMemory()), 1).Process(1) != nil {
		t.Error("the cache has a row after Reset")
	}
}
