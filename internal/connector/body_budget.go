package connector

import (
	"errors"
	"io"
	"net/netip"
	"sync"
)

// Limits on the bytes of all webhook bodies in progress. They grow if a single body may be larger.
const (
	maxBodyBytesInTotal    = 64 << 20
	maxBodyBytesPerAddress = 8 << 20
)

var errBudgetExhausted = errors.New("too many request bodies are in progress")

// bodyBudget bounds the memory of the webhook bodies in progress. It counts only bytes that have arrived, so that
// announcing a large body reserves nothing.
type bodyBudget struct {
	maxTotal, maxPerAddress int64

	mu        sync.Mutex
	total     int64
	byAddress map[netip.Prefix]int64 // without zero values
}

// newBodyBudget returns a budget in which every address can send a body of bodyLimit bytes.
func newBodyBudget(bodyLimit int64) *bodyBudget {
	return &bodyBudget{
		maxTotal:      max(maxBodyBytesInTotal, 2*bodyLimit),
		maxPerAddress: max(maxBodyBytesPerAddress, bodyLimit),
		byAddress:     map[netip.Prefix]int64{},
	}
}

// add reserves n bytes for an address and reports whether they fit. A negative n releases bytes.
func (b *bodyBudget) add(address netip.Prefix, n int64) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.total+n > b.maxTotal || b.byAddress[address]+n > b.maxPerAddress {
		return false
	}
	b.total += n
	if b.byAddress[address] += n; b.byAddress[address] == 0 {
		delete(b.byAddress, address)
	}
	return true
}

// budgetedReader charges the bytes that it reads to a budget, until release is called.
type budgetedReader struct {
	source   io.Reader
	budget   *bodyBudget
	address  netip.Prefix
	reserved int64
}

// Read implements io.Reader. It returns errBudgetExhausted if the bytes do not fit.
func (r *budgetedReader) Read(p []byte) (int, error) {
	n, err := r.source.Read(p)
	if !r.budget.add(r.address, int64(n)) {
		return 0, errBudgetExhausted
	}
	r.reserved += int64(n)
	return n, err
}

func (r *budgetedReader) release() { r.budget.add(r.address, -r.reserved) }
