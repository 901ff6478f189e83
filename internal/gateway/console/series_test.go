package console

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// In a busy hour so much happened that more than three slots at a time cannot be read within the budget.
func TestSeriesOfABusyHourIsReadInTheEnd(t *testing.T) {
	read := map[int64]bool{}
	s := series{read: func(ctx context.Context, from, to int64) ([]search.Slot, error) {
		if to-from > 3 {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		for ; from < to; from++ {
			read[from] = true
		}
		return nil, nil
	}}
	now := time.Now()
	for range 10 * together {
		if s.last(t.Context(), &search.View{}, now, 60).Complete {
			if len(read) != 60 {
				t.Fatalf("the series is complete with %d of 60 slots", len(read))
			}
			return
		}
	}
	t.Fatalf("%d of 60 slots were read, and it does not get on", len(read))
}

// Little happens now, and before each half minute takes two thirds of the time that an answer has. What is read anew for each answer, as it still
// changes, must not tempt it to try more of the past than there is time for.
func TestSeriesOfABusyPastIsReadWhileLittleHappens(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		quiet := time.Now().UnixMilli()/search.SlotMillis - settled
		broken := 0
		s := series{read: func(ctx context.Context, from, to int64) ([]search.Slot, error) {
			select {
			case <-time.After(time.Duration(max(0, min(to, quiet)-from)) * seriesBudget * 2 / 3):
				return nil, nil
			case <-ctx.Done():
				broken++
				return nil, ctx.Err()
			}
		}}
		for range 60 {
			if s.last(t.Context(), &search.View{}, time.Now(), 60).Complete {
				if broken > 3 {
					t.Errorf("%d reads were broken off on the way to a size that fits, want 3 at most", broken)
				}
				return
			}
			time.Sleep(2 * gather)
		}
		t.Errorf("after 60 answers %d of 60 slots are known, and %d reads were broken off", len(s.known), broken)
	})
}
