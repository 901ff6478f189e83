package console

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func TestSeriesShrinksReadsThatTimeOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		read := map[int64]bool{}
		s := seriesCache{read: func(ctx context.Context, from, to int64) ([]search.Slot, error) {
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
		for range 10 * maxSlotsPerRead {
			if s.recent(t.Context(), &search.View{}, now, 60).Complete {
				if len(read) != 60 {
					t.Fatalf("the series is complete with %d of 60 slots", len(read))
				}
				return
			}
		}
		t.Fatalf("%d of 60 slots were read before progress stopped", len(read))
	})
}

// TestSeriesPacesRecentAndOldSlotsSeparately checks that fast reads of recent slots do not enlarge the slow reads of
// older slots.
func TestSeriesPacesRecentAndOldSlotsSeparately(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		quiet := time.Now().UnixMilli()/search.SlotMillis - unsettledSlots
		canceled := 0
		s := seriesCache{read: func(ctx context.Context, from, to int64) ([]search.Slot, error) {
			select {
			case <-time.After(time.Duration(max(0, min(to, quiet)-from)) * seriesBudget * 2 / 3):
				return nil, nil
			case <-ctx.Done():
				canceled++
				return nil, ctx.Err()
			}
		}}
		for range 60 {
			if s.recent(t.Context(), &search.View{}, time.Now(), 60).Complete {
				if canceled > 3 {
					t.Errorf("%d reads were canceled on the way to a size that fits, want 3 at most", canceled)
				}
				return
			}
			time.Sleep(2 * coalesceDelay)
		}
		t.Errorf("after 60 requests %d of 60 slots are known, and %d reads were canceled", len(s.known), canceled)
	})
}
