// Package fairshare divides a limited capacity, such as connections or waiting requests, among callers, so that one
// caller cannot take all of it.
//
// A caller gets another slot only while it holds fewer slots than are free. One caller thus gets at most half of the
// capacity, a second one at most half of the rest, and a caller without slots can take the last one.
package fairshare

import "sync"

// Slots is a semaphore whose holders are identified by keys. The zero key stands for callers that cannot be told apart;
// only the capacity limits it. Slots is safe for concurrent use.
type Slots[K comparable] struct {
	mu   sync.Mutex
	free int
	held map[K]int // without the zero key
}

// NewSlots returns capacity free slots.
func NewSlots[K comparable](capacity int) *Slots[K] {
	return &Slots[K]{free: capacity, held: map[K]int{}}
}

// Acquire takes a slot for a caller without waiting. If it returns true, the caller must call Release once.
func (s *Slots[K]) Acquire(caller K) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.held[caller] >= s.free {
		return false
	}
	s.free--
	if caller != *new(K) {
		s.held[caller]++
	}
	return true
}

// Release frees one of the caller's slots.
func (s *Slots[K]) Release(caller K) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.free++
	if n := s.held[caller]; n > 1 {
		s.held[caller] = n - 1
	} else {
		delete(s.held, caller)
	}
}
