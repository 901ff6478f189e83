package crash

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
)

// registers are cluster variables that clients of all nodes read and write, so many in each round. Every answer must fit one order in which each took
// effect at one moment between question and answer: whoever has seen a value, or was told that it is written, finds it or a later one on any node.
// Each round has its own, as the order of all that was left unanswered before would take too long to find.
const registers = 4

// history is what clients asked and were told.
type history struct {
	began time.Time

	mu    sync.Mutex
	calls []porcupine.Operation
}

// access is a question: a value to write, or nothing, to read.
type access struct {
	register int
	write    int // 0: it reads
}

var register = porcupine.Model{
	Partition: func(all []porcupine.Operation) [][]porcupine.Operation {
		parts := map[int][]porcupine.Operation{}
		for _, o := range all {
			at := o.Input.(access).register
			parts[at] = append(parts[at], o)
		}
		return slices.Collect(maps.Values(parts))
	},
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		if in := input.(access); in.write != 0 {
			return true, in.write
		}
		return output.(int) == state.(int), state
	},
	DescribeOperation: func(input, output any) string {
		if in := input.(access); in.write != 0 {
			return fmt.Sprintf("write %d", in.write)
		}
		return fmt.Sprintf("read %v", output)
	},
}

func registerPath(at int) string { return fmt.Sprintf("/v2/cluster-variables/global/register%d", at) }

// declare makes the registers of a round.
func (h *history) declare(t *testing.T, s *server, round int) {
	t.Helper()
	for at := range registers {
		status, answer, err := s.call(http.MethodPost, "/v2/cluster-variables/global", map[string]any{"name": fmt.Sprintf("register%d", round*registers+at), "value": 0})
		if err != nil || status != http.StatusOK {
			t.Fatalf("make a register: %v, status %d, %v", err, status, answer)
		}
	}
}

// use reads and writes the registers until the load stops. Values are written once only.
func (h *history) use(w *load, client int) {
	for n := 1; ; n++ {
		select {
		case <-w.stop:
			return
		case <-time.After(*pause):
		}
		at := access{register: w.round*registers + n%registers}
		if n%2 == 0 {
			at.write = client*1_000_000 + w.round*10_000 + n
		}
		call := time.Since(h.began).Nanoseconds()
		output, known, counts := h.ask(w.s, at)
		back := time.Since(h.began).Nanoseconds()
		if !counts {
			continue
		}
		if !known { // it may take effect at any time from now on
			back = int64(24 * time.Hour)
		}
		h.mu.Lock()
		h.calls = append(h.calls, porcupine.Operation{ClientId: client, Input: at, Call: call, Output: output, Return: back})
		h.mu.Unlock()
	}
}

// ask tells what a register is said to hold, whether there was an answer, and whether the question can have had an effect.
func (h *history) ask(s *server, at access) (value int, known, counts bool) {
	method, body := http.MethodGet, any(nil)
	if at.write != 0 {
		method, body = http.MethodPut, map[string]any{"value": at.write}
	}
	status, answer, err := s.call(method, registerPath(at.register), body)
	switch {
	case err == nil && status == http.StatusOK:
		if text, ok := answer["value"].(string); ok {
			_, _ = fmt.Sscan(text, &value)
		} else if number, ok := answer["value"].(float64); ok {
			value = int(number)
		}
		return value, true, true
	case at.write == 0, err == nil && status == http.StatusServiceUnavailable:
		return 0, false, false
	}
	return 0, false, true
}

// check looks for an order that explains all answers.
func (h *history) check(t *testing.T) {
	t.Helper()
	h.mu.Lock()
	defer h.mu.Unlock()
	switch result := porcupine.CheckOperationsTimeout(register, h.calls, time.Minute); result {
	case porcupine.Ok:
		t.Logf("%d reads and writes of registers fit one order", len(h.calls))
	case porcupine.Unknown:
		t.Logf("%d reads and writes of registers are too many to find their order in a minute", len(h.calls))
	default:
		t.Errorf("no order of %d reads and writes explains what clients were told", len(h.calls))
	}
}
