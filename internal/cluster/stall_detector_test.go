//go:build integration

package cluster

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

// startFaultyNode adds a node whose writes of process instances to the read model fail.
func (f *testCluster) startFaultyNode() *Cluster {
	pgtest.Connect(f.t, f.url).Exec(`CREATE FUNCTION public.fault() RETURNS trigger LANGUAGE plpgsql
			AS $$ BEGIN RAISE 'injected fault'; END $$;
		CREATE TRIGGER fault BEFORE INSERT ON tutti.process_instance FOR EACH ROW
			WHEN (current_setting('application_name') = 'faulty') EXECUTE FUNCTION public.fault()`)
	address, err := url.Parse(f.url)
	check(f.t, err)
	parameters := address.Query()
	parameters.Set("application_name", "faulty")
	address.RawQuery = parameters.Encode()
	f.url, f.configure = address.String(), func(o *Options) { o.Database.stallLimit = 3 * time.Second }
	return f.start()
}

func TestDatabaseNodeThatCannotProjectGivesUpItsPartitions(t *testing.T) {
	f := newTestCluster(t, 1, 3)
	healthy := f.nodes[0]
	deploy(t, healthy, "testdata/one-task.bpmn")
	faulty := f.startFaultyNode()
	for _, h := range healthy.partitions() {
		_, err := h.Do(t.Context(), engine.Caller{}, &engine.CreateInstance{ProcessID: "one-task", Version: -1})
		check(t, err)
	}
	expectInstances(t, healthy, "ACTIVE", 3)
	eventually(t, "the faulty node leads no partition", faulty.member.leaders.isEmpty)
	if err := faulty.ReadModelErr(); !errors.Is(err, errReadModelStalled) {
		t.Errorf("the faulty node reports %v", err)
	}
	create(t, faulty, "one-task")
	expectInstances(t, faulty, "ACTIVE", 4)
}

func TestDatabaseSearchNamesThePartitionsThatNoNodeCanProject(t *testing.T) {
	f := newTestCluster(t, 1, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	check(t, f.nodes[0].Close())
	only := f.startFaultyNode()
	key := create(t, only, "one-task")
	eventually(t, "a search names the partition", func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		lag, ok := errors.AsType[*LagError](only.WaitVisible(ctx))
		return ok && slices.Equal(lag.Partitions, []int32{1})
	})
	eventually(t, "a read by key names the partition", func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), DefaultLease+time.Second) // longer than the call to the leader
		defer cancel()
		lag, ok := errors.AsType[*LagError](only.WaitKeyVisible(ctx, key))
		return ok && slices.Equal(lag.Partitions, []int32{1})
	})
	eventually(t, "the node reports the cause", func() bool {
		err := only.ReadModelErr()
		return errors.Is(err, errReadModelStalled) && strings.Contains(fmt.Sprint(err), "injected fault")
	})
	pgtest.Connect(t, f.url).Exec("DROP FUNCTION public.fault CASCADE")
	expectInstances(t, only, "ACTIVE", 1)
	eventually(t, "the node is ready again", func() bool { return only.ReadModelErr() == nil })
}
