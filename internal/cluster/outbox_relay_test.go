package cluster

import (
	"testing"

	"github.com/tutti-io/tutti/internal/cluster/peer"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// The backlog exceeds the RPC size limit, so it could never be sent in one request.
func TestRelaySplitsLargeBacklog(t *testing.T) {
	var list []state.Outgoing
	for _, size := range []int{10, 48 << 20, 1 << 20, 1 << 20, 40 << 20} {
		list = append(list, state.Outgoing{Payload: make([]byte, size)})
	}
	list = append(list, make([]state.Outgoing, 5000)...)
	for calls := 0; len(list) > 0; calls++ {
		n := deliverySize(list)
		body, err := wireEncoder.Marshal(deliveryRequest{Messages: list[:n]})
		if err != nil {
			t.Fatal(err)
		}
		if n == 0 || len(body) > peer.MaxBody || calls > 20 {
			t.Fatalf("call %d carries %d messages in %d bytes", calls, n, len(body))
		}
		list = list[n:]
	}
}
