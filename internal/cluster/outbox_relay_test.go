package cluster

import (
	"testing"

	"github.com/tutti-io/tutti/internal/cluster/transport"
	"github.com/tutti-io/tutti/internal/engine/state"
)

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
		if n == 0 || len(body) > transport.MaxMessageBytes/4 || calls > 20 {
			t.Fatalf("call %d carries %d messages in %d bytes", calls, n, len(body))
		}
		list = list[n:]
	}
}
