//go:build integration

package tutti

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/clustertest"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/service"
)

func TestDatabaseClockChangeAcrossTheEndOfASession(t *testing.T) {
	notExecuted := engine.Reject(engine.Unavailable, "not executed")
	unknownOutcome := engine.Reject(engine.DeadlineExceeded, "may have been executed")
	for name, test := range map[string]struct {
		canRetry func(error) bool
		results  []error // of the expected attempts; the session ends during the first one
		want     error
	}{
		"a relative change that was not executed is retried": {wasNotExecuted, []error{notExecuted, nil}, nil},
		"a relative change is not executed twice":            {wasNotExecuted, []error{unknownOutcome}, unknownOutcome},
		"an absolute change is retried":                      {alwaysRetry, []error{unknownOutcome, nil}, nil},
		"an unknown outcome takes precedence": {
			alwaysRetry, []error{unknownOutcome, notExecuted}, unknownOutcome,
		},
	} {
		t.Run(name, func(t *testing.T) {
			url := pgtest.URL(t)
			c, err := Open(Options{Data: t.TempDir(), Partitions: 1,
				Database: &DatabaseOptions{DatabaseOptions: *clustertest.Database(t, url)}})
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close(context.Background())
			attempts := 0
			err = c.withNode(t.Context(), test.canRetry, func(node *cluster.Cluster) error {
				if attempts++; attempts > len(test.results) {
					return errors.New("one attempt too many")
				}
				if attempts == 1 {
					endSession(t, url, node)
				}
				return test.results[attempts-1]
			})
			if !errors.Is(err, test.want) || attempts != len(test.results) {
				t.Errorf("got %v after %d attempts, want %v after %d", err, attempts, test.want, len(test.results))
			}
		})
	}
}

// endSession ends the sessions of all nodes and removes the nodes, as a purge does, and waits until node has noticed.
// A node that stayed registered would keep its leases, and delay the next session until they expire.
func endSession(t *testing.T, url string, node *cluster.Cluster) {
	pgtest.Connect(t, url).Exec(`WITH removed AS (DELETE FROM tutti.node)
		UPDATE tutti.cluster SET generation = generation + 1`)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for !node.HasSessionEnded() {
		if !service.Sleep(ctx, 20*time.Millisecond) {
			t.Fatal("the session has not ended")
		}
	}
}
