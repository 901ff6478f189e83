package secretstore

import (
	"context"
	"slices"
	"strings"
	"sync"
)

// maxHistory bounds the values in a History. The least recently read one is dropped first.
const maxHistory = 4096

// History remembers the values that were read from stores, so that they can be redacted even after a secret was
// rotated, deleted or became unreadable. The zero value is empty. It is safe for concurrent use.
type History struct {
	mu     sync.RWMutex
	values []string // least recently read first
}

// Track returns a store that adds the values that it reads from store to h.
func (h *History) Track(store Store) Store { return trackedStore{store, h} }

// FindIn returns the remembered values that occur in text.
func (h *History) FindIn(text string) []string {
	h.mu.RLock()
	values := slices.Clone(h.values)
	h.mu.RUnlock()
	return slices.DeleteFunc(values, func(value string) bool { return !strings.Contains(text, value) })
}

func (h *History) add(value string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.values = append(slices.DeleteFunc(h.values, func(other string) bool { return other == value }), value)
	if len(h.values) > maxHistory {
		h.values = slices.Delete(h.values, 0, 1)
	}
}

type trackedStore struct {
	Store
	history *History
}

func (s trackedStore) Lookup(ctx context.Context, name string) (string, error) {
	value, err := s.Store.Lookup(ctx, name)
	if err == nil {
		s.history.add(value)
	}
	return value, err
}
