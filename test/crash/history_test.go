//go:build integration

package crash

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
)

// registersPerRound is the number of cluster variables used as registers in the linearizability check. Each round has
// its own, which keeps the checker's search space small.
const registersPerRound = 4

// history records register operations and their results.
type history struct {
	began time.Time

	mu    sync.Mutex
	calls []porcupine.Operation
}

// registerOp is a read or a write of a register.
type registerOp struct {
	register int
	write    int // 0 for a read
}

var registerModel = porcupine.Model{
	Partition: func(all []porcupine.Operation) [][]porcupine.Operation {
		parts := map[int][]porcupine.Operation{}
		for _, o := range all {
			at := o.Input.(registerOp).register
			parts[at] = append(parts[at], o)
		}
		return slices.Collect(maps.Values(parts))
	},
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		if in := input.(registerOp); in.write != 0 {
			return true, in.write
		}
		return output.(int) == state.(int), state
	},
	DescribeOperation: func(input, output any) string {
		if in := input.(registerOp); in.write != 0 {
			return fmt.Sprintf("write %d", in.write)
		}
		return fmt.Sprintf("read %v", output)
	},
}

func registerPath(at int) string { return fmt.Sprintf("/v2/cluster-variables/global/register%d", at) }

func (h *history) createRegisters(t *testing.T, s *server, round int) {
	t.Helper()
	for at := range registersPerRound {
		register := map[string]any{"name": fmt.Sprintf("register%d", round*registersPerRound+at), "value": 0}
		s.mustCall(t, http.MethodPost, "/v2/cluster-variables/global", register, http.StatusOK, http.StatusConflict)
	}
}

// runClient reads and writes registers until the load stops. Every written value is unique.
func (h *history) runClient(w *workload, round, client int) {
	for w.ctx.Err() == nil {
		<-time.After(w.pause)
		at := registerOp{register: round*registersPerRound + rand.IntN(registersPerRound)}
		if rand.IntN(2) == 0 {
			at.write = int(lastID.Add(1))
		}
		call := time.Since(h.began).Nanoseconds()
		output, known, counts := h.execute(w.s, at)
		back := time.Since(h.began).Nanoseconds()
		if !counts {
			continue
		}
		if !known { // it may take effect at any time from now on
			back = math.MaxInt64
		}
		h.mu.Lock()
		h.calls = append(h.calls, porcupine.Operation{ClientId: client, Input: at, Call: call, Output: output, Return: back})
		h.mu.Unlock()
	}
}

// execute performs an operation. known reports whether a response arrived, and counts whether the operation belongs in
// the history.
func (h *history) execute(s *server, at registerOp) (value int, known, counts bool) {
	method, body := http.MethodGet, any(nil)
	if at.write != 0 {
		method, body = http.MethodPut, map[string]any{"value": at.write}
	}
	status, result, err := s.call(method, registerPath(at.register), body)
	switch {
	case err == nil && status == http.StatusOK:
		if text, ok := result["value"].(string); ok {
			_, _ = fmt.Sscan(text, &value)
		} else if number, ok := result["value"].(float64); ok {
			value = int(number)
		}
		return value, true, true
	case at.write == 0, classify(status, err) == refused:
		return 0, false, false
	}
	return 0, false, true
}

func (h *history) checkLinearizable(t *testing.T) {
	t.Helper()
	h.mu.Lock()
	defer h.mu.Unlock()
	// A write without a response whose value no read has returned can be ordered last. Omitting it shortens the search.
	wasRead := map[any]bool{}
	for _, call := range h.calls {
		wasRead[call.Output] = true
	}
	h.calls = slices.DeleteFunc(h.calls, func(call porcupine.Operation) bool {
		return call.Return == math.MaxInt64 && !wasRead[call.Input.(registerOp).write]
	})
	switch result := porcupine.CheckOperationsTimeout(registerModel, h.calls, time.Minute); result {
	case porcupine.Ok:
		t.Logf("%d reads and writes of registers are linearizable", len(h.calls))
	case porcupine.Unknown:
		t.Errorf("%d reads and writes of registers are too many to find their order in a minute", len(h.calls))
	default:
		t.Errorf("%d reads and writes are not linearizable", len(h.calls))
	}
}
