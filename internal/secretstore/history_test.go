package secretstore

import (
	"fmt"
	"slices"
	"testing"
)

func TestHistoryDropsLeastRecentlyReadValue(t *testing.T) {
	var h History
	read := func(n int) { _, _ = h.Track(Map{"A": fmt.Sprintf("<%d>", n)}).Lookup(t.Context(), "A") }
	for n := range maxHistory {
		read(n)
	}
	read(0)
	read(-1)
	if got, want := h.FindIn("<-1> <0> <1> <2>"), []string{"<2>", "<0>", "<-1>"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
