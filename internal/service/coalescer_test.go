package service

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
)

func TestCoalescerSharesOnlyRunsThatBeginLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		group, results, got := NewGroup(), make(chan int), make([]int, 3)
		c := NewCoalescer(group, func(context.Context) (int, error) { return <-results, nil })
		for i := range got {
			go func() { got[i], _ = c.Do(t.Context()) }()
			synctest.Wait()
		}
		results <- 1
		results <- 2
		synctest.Wait()
		if [3]int(got) != [3]int{1, 2, 2} {
			t.Errorf("the callers got the runs %v, want 1, 2, 2", got)
		}
		group.Stop()
		group.Wait()
		if _, err := c.Do(t.Context()); !errors.Is(err, ErrStopped) {
			t.Errorf("after Stop: %v", err)
		}
	})
}
