package audit

import (
	"fmt"
	"testing"
)

func TestLoginFloodIsLimitedAndHidesNoLockout(t *testing.T) {
	var l LoginLimiter
	flood := func(c RecordLogin, addresses int, now int64) (kept, missed int) {
		for i := range 1000 {
			keep, n := l.Allow(&c, fmt.Sprintf("192.0.2.%d/32", i%addresses), now)
			if missed += n; keep {
				kept++
			}
		}
		return kept, missed
	}
	for _, step := range []struct {
		failure         RecordLogin
		addresses, want int
	}{
		{RecordLogin{Event: FailedLogin}, 1, 20},
		{RecordLogin{Event: FailedLogin}, 200, 80},
		{RecordLogin{Event: FailedLogin, Username: "ada"}, 200, 101},
		{RecordLogin{Event: FailedLogin, Username: "bo"}, 200, 1},
		{RecordLogin{Event: Lockout}, 200, 100},
		{RecordLogin{Event: AddressLockout}, 200, 100},
		{RecordLogin{Event: Lockout, Username: "ada"}, 200, 101},
		{RecordLogin{Event: Lockout, Username: "bo"}, 200, 1},
	} {
		if kept, _ := flood(step.failure, step.addresses, 0); kept != step.want {
			t.Errorf("%+v from %d addresses: %d entries, want %d", step.failure, step.addresses, kept, step.want)
		}
	}
	if kept, missed := flood(RecordLogin{Event: FailedLogin}, 1, 60_000); kept != 20 || missed != 1900 {
		t.Errorf("a minute later: %d entries and %d missed, want 20 and 1900", kept, missed)
	}
}
