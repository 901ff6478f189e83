package audit

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

func TestDenialLimiter(t *testing.T) {
	var now int64
	var r DenialLimiter
	stored := func(principal string, times int) (n, missed int) {
		for range times {
			keep, before := r.Allow(identity.Ref{Type: identity.TypeUser, ID: principal}, now)
			if missed += before; keep {
				n++
			}
		}
		return n, missed
	}
	if n, _ := stored("eve", 1000); n != maxDenialsPerCaller {
		t.Errorf("%d of one caller were audited", n)
	}
	if n, _ := stored("bob", 1); n != 1 {
		t.Error("a second caller's denial was not audited")
	}
	all := 0
	for i := range 100 {
		n, _ := stored(fmt.Sprint(i), maxDenialsPerCaller)
		all += n
	}
	if all != maxDenials-maxDenialsPerCaller-1 {
		t.Errorf("%d of many were audited", all)
	}
	now += windowLength
	if n, missed := stored("eve", 1); n != 1 || missed != 1000-maxDenialsPerCaller+100*maxDenialsPerCaller-all {
		t.Errorf("a minute later %d were audited, and %d were reported as dropped", n, missed)
	}
}
