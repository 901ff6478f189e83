//go:build integration

package rest

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

func TestInMemoryReadsSeeWritesOfOtherNodes(t *testing.T) {
	servers := openNodes(t, 3, cluster.Options{Partitions: 4}, APIOptions{})
	for i := range 12 {
		at, queried := servers[i%3], servers[(i+1+i/3%2)%3]
		at.runScript(fmt.Sprintf(`POST /users {"username":"u%d","password":"x"} -> 201`, i))
		queried.runScript(fmt.Sprintf(`GET /users/u%d -> 200`, i))
		at.runScript(fmt.Sprintf(`POST /global-task-listeners {"id":"l%d","type":"t","eventTypes":["creating"]} -> 201`, i))
		queried.runScript(fmt.Sprintf(`GET /global-task-listeners/l%d -> 200`, i))
	}
}

func TestModeAndExportingStatusApplyToAllNodes(t *testing.T) {
	servers := openNodes(t, 2, cluster.Options{Partitions: 3}, APIOptions{})
	servers[0].runScript(`
		PATCH /mode?mode=RECOVERING -> 200
		POST /exporting/pause -> 204`)
	servers[1].runScript(`
		GET /exporting -> 200 "PAUSED"
		GET /cluster/v2/exporting -> 200 "PAUSED"
		GET /cluster/v2/status -> 200 DEGRADED
		POST /messages/publication {"name":"m","correlationKey":"a"} -> 503 RECOVERING
		POST /messages/publication {"name":"m","correlationKey":"b"} -> 503 RECOVERING
		PATCH /mode?mode=PROCESSING -> 200`)
	servers[0].runScript(`
		POST /messages/publication {"name":"m","correlationKey":"a"} -> 200
		POST /messages/publication {"name":"m","correlationKey":"b"} -> 200`)
}

func TestRebalanceUndoesManualTransfers(t *testing.T) {
	s := openNodes(t, 2, cluster.Options{Partitions: 3}, APIOptions{})[0]
	for _, partition := range []int32{2, 3} {
		if err := s.cluster.MovePartition(t.Context(), partition, 1); err != nil {
			t.Fatal(err)
		}
	}
	s.runScript(`
		GET /cluster/v2/rebalance -> 200 UNBALANCED
		POST /cluster/v2/rebalance -> 202 TRANSFERRED`)
	if leaders := s.cluster.Leaders(); leaders[1].Current == leaders[2].Current {
		t.Errorf("one node still leads both partitions: %v", leaders)
	}
}
