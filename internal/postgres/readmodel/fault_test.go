//go:build integration

package readmodel_test

import (
	"bytes"
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// commitFault replaces the sending of a request that contains a COMMIT.
type commitFault func(conn net.Conn, request []byte)

type faultyConn struct {
	net.Conn
	next    *atomic.Pointer[commitFault]
	isMuted *atomic.Bool
}

// Read discards the replies after a fault. During a slow Write, pgx calls it from another goroutine.
func (c faultyConn) Read(reply []byte) (int, error) {
	for {
		if n, err := c.Conn.Read(reply); err != nil || !c.isMuted.Load() {
			return n, err
		}
	}
}

func (c faultyConn) Write(request []byte) (int, error) {
	if bytes.Contains(request, []byte("COMMIT\x00")) {
		if fault := c.next.Swap(nil); fault != nil {
			c.isMuted.Store(true)
			(*fault)(c.Conn, request)
			return len(request), nil
		}
	}
	return c.Conn.Write(request)
}

// connectWithFault returns an owner of partition 2 whose first commit suffers the fault.
func connectWithFault(t *testing.T, url string, fault commitFault) node {
	var next atomic.Pointer[commitFault]
	next.Store(&fault)
	writer := readmodeltest.Pool(t, url, func(c *pgxpool.Config) {
		c.ConnConfig.TLSConfig = nil
		c.ConnConfig.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
			conn, err := new(net.Dialer).DialContext(ctx, network, address)
			return faultyConn{conn, &next, new(atomic.Bool)}, err
		}
	})
	t.Cleanup(func() {
		if next.Load() != nil {
			t.Error("the fault was never injected")
		}
	})
	backend := readmodel.New(readmodel.Options{Writer: writer, Readers: readmodeltest.Pool(t, url)})
	return openNode(t, projection.Options{Backend: backend}, 2)
}

func TestAmbiguousCommitTakesEffectOnce(t *testing.T) {
	for _, name := range []string{"request lost", "reply lost", "reply lost and cursors unreadable"} {
		t.Run(name, func(t *testing.T) {
			url := readmodeltest.URL(t)
			hidesCursors := strings.HasSuffix(name, "unreadable")
			n := connectWithFault(t, url, func(conn net.Conn, request []byte) {
				if name != "request lost" {
					conn.Write(request)
					eventually(t, "the commit is done", func() bool {
						return queryText(t, url, "SELECT 1 FROM tutti.cursor WHERE position > 0") != ""
					})
				}
				if hidesCursors {
					queryText(t, url, "ALTER VIEW tutti.position RENAME TO hidden")
				}
				conn.Close()
			})
			n.feed(2, 1, instance(instanceKey(2, 1), definition(1), "ACTIVE")...)
			if hidesCursors { // the store repeats the transaction, which only the compare-and-swap stops
				eventually(t, "the write fails", func() bool { return n.Err() != nil })
				queryText(t, url, "ALTER VIEW tutti.hidden RENAME TO position")
			}
			n.write(2, 2, instance(instanceKey(2, 2), definition(2), "ACTIVE")...)
			n.expectInstances("ACTIVE", 2)
			n.expectUsage(2)
			if batches, size := n.Pending(); batches != 0 || size != 0 || n.Err() != nil {
				t.Errorf("%d batches of %d bytes are pending, error %v", batches, size, n.Err())
			}
		})
	}
}

func TestWriteOnASilentConnectionIsRepeated(t *testing.T) {
	n := connectWithFault(t, readmodeltest.URL(t), func(net.Conn, []byte) {})
	n.write(2, 1, instance(instanceKey(2, 1), definition(1), "ACTIVE")...)
	n.expectInstances("ACTIVE", 1)
	n.expectUsage(1)
}

func TestStallExcludesTheTimeBeforeAnOutageEnded(t *testing.T) {
	n, conn := stallInCommit(t, readmodeltest.URL(t))
	defer conn.Close()
	if total, afterOutage := n.StalledFor(time.Time{}), n.StalledFor(time.Now()); total <= 0 || afterOutage != 0 {
		t.Errorf("stalled for %v in total and for %v after the outage, want more than 0 and 0", total, afterOutage)
	}
}

func TestAttemptInProgressDoesNotCountAsAStall(t *testing.T) {
	n, conn := stallInCommit(t, readmodeltest.URL(t))
	before := n.StalledFor(time.Time{})
	if after := n.StalledFor(time.Time{}); after != before {
		t.Errorf("the stall grew from %v to %v during one attempt", before, after)
	}
	conn.Close()
	n.write(2, 2, instance(instanceKey(2, 2), definition(1), "ACTIVE")...)
	if stalled := n.StalledFor(time.Time{}); stalled != 0 {
		t.Errorf("stalled for %v after a successful write", stalled)
	}
}

// stallInCommit returns a node that has sent half of a transaction, and holds its cursor and the dictionary locked.
func stallInCommit(t *testing.T, url string) (node, net.Conn) {
	stalled := make(chan net.Conn)
	n := connectWithFault(t, url, func(conn net.Conn, request []byte) {
		conn.Write(request[:len(request)/2])
		stalled <- conn
	})
	n.feed(2, 1, instance(instanceKey(2, 1), definition(1), "ACTIVE")...)
	return n, <-stalled
}

func TestCloseInterruptsAStalledWrite(t *testing.T) {
	n, conn := stallInCommit(t, readmodeltest.URL(t))
	defer conn.Close()
	if err := n.Close(); !errors.Is(err, context.Canceled) {
		t.Errorf("Close returned %v", err)
	}
	if err := n.Wait(t.Context(), 2, 1); !errors.Is(err, projection.ErrClosed) {
		t.Errorf("Wait returned %v", err)
	}
}

func TestGuardStopsWrites(t *testing.T) {
	url := readmodeltest.URL(t)
	queryText(t, url, "CREATE TABLE public.guard ()")
	n := openNode(t, projection.Options{Backend: readmodel.New(readmodel.Options{
		Writer: readmodeltest.Pool(t, url), Readers: readmodeltest.Pool(t, url), Guard: "TABLE public.guard",
	})}, 2)
	queryText(t, url, "DROP TABLE public.guard")
	n.feed(2, 1, instance(instanceKey(2, 1), definition(1), "ACTIVE")...)
	eventually(t, "the write fails", func() bool { return n.Err() != nil })
	if rows := queryText(t, url, "SELECT id FROM tutti.process UNION SELECT position FROM tutti.cursor"); rows != "" {
		t.Errorf("written despite the guard: %s", rows)
	}
	n.Release(2)
	eventually(t, "the error is cleared", func() bool { return n.Err() == nil })
}
