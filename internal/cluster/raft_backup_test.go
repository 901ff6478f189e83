//go:build integration

package cluster

import (
	"bytes"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

func TestBackupOnLaggingNodeIncludesAcknowledgedCommands(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	decides := func(c *Cluster) bool { return c.partitions[0].local.Load() != nil }
	owner := slices.IndexFunc(f.nodes, decides)
	for ; owner < 0; owner = slices.IndexFunc(f.nodes, decides) {
		<-time.After(10 * time.Millisecond)
	}
	lagging := f.nodes[(owner+1)%3]
	lagging.jobs.polls.mu.Lock() // blocks the node from applying Raft entries
	for _, name := range []string{"ada", "bob"} {
		mustExecute(t, f.nodes[owner], &globaltables.ChangeUser{
			Change: globaltables.Create,
			User:   identity.User{Username: name, Password: []byte("x")},
		})
	}
	var archive bytes.Buffer
	ended := make(chan error, 1)
	go func() { ended <- lagging.Backup(t.Context(), &archive) }()
	waits := func() bool {
		return lagging.raft.applied.HasWaiters()
	}
	for len(ended) == 0 && !waits() {
		<-time.After(time.Millisecond)
	}
	lagging.jobs.polls.mu.Unlock()
	if err := <-ended; err != nil {
		t.Fatal(err)
	}
	restored := openIn(t, unpack(t, &archive), 1)
	defer mustClose(t, restored)
	if restored.Directory().User("bob") == nil {
		t.Error("the backup lacks a user that was acknowledged before it started")
	}
}

func TestStalledBackupDoesNotBlockJoin(t *testing.T) {
	f := newTestCluster(t, 3, 1)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	f.stop(2)
	for _, c := range f.nodes[:2] {
		reader, writer := io.Pipe()
		ended := make(chan error, 1)
		go func() { ended <- c.Backup(t.Context(), writer) }()
		if _, err := reader.Read(make([]byte, 1)); err != nil {
			t.Fatal(err)
		}
		defer func() {
			_ = reader.Close()
			<-ended
		}()
	}
	f.dirs[2] = t.TempDir()
	f.start(2)
	f.create(2, 1)
	f.expectInstances(1)
}
