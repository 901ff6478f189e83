package partition

import "testing"

func TestTimeIsMonotonicUnderSmallClockSkew(t *testing.T) {
	for _, c := range []struct{ machine, before, want int64 }{
		{10_000, 0, 10_000},      // no previous leader
		{10_000, 10_400, 10_400}, // small skew
		{10_500, 10_400, 10_500},
		{10_000, 70_000, 10_000}, // large skew is ignored
	} {
		p := &Partition{opts: Options{Now: func() int64 { return c.machine }}, prevLeaderTime: c.before}
		if got := p.now(); got != c.want {
			t.Errorf("at %d, behind a batch of %d, it is %d; expected %d", c.machine, c.before, got, c.want)
		}
	}
}
