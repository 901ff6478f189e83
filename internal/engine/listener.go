package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Execution listeners are jobs that run one behind the other when an element is entered and when it is left. Each is a wait inside its stage, so an
// element goes on from the listener that it has reached.

// The kinds of jobs as the API spells them.
const (
	kindElementJob   = "BPMN_ELEMENT"
	kindExecutionJob = "EXECUTION_LISTENER"
	kindTaskJob      = "TASK_LISTENER"
	kindAdHocJob     = "AD_HOC_SUB_PROCESS"
)

var listenerEvents = map[bpmn.ListenerEvent]string{bpmn.ListenerStart: "START", bpmn.ListenerEnd: "END", bpmn.ListenerBeforeAll: "UNSPECIFIED"}

// listen makes the job of the next listener of the present stage. It returns false when all have run. When the job cannot be made, all
// listeners of the stage run again once the incident is resolved, as in the original.
func (b *Batch) listen(n *node) (waits bool, f *failure) {
	if len(n.el.Listeners) == 0 {
		return false, nil
	}
	if n.inst.Job != 0 {
		return true, nil
	}
	before := n.inst.Listener
	for i := range n.el.Listeners {
		l := &n.el.Listeners[i]
		if (l.Event == bpmn.ListenerEnd) != (n.inst.Stage == state.EndListeners) {
			continue
		}
		if before--; before >= 0 {
			continue
		}
		j, f := b.prepareJob(n, &bpmn.Job{Type: l.Type, Retries: l.Retries, Headers: l.Headers})
		if f != nil {
			n.inst.Listener = 0
			b.put(n.inst)
			return false, f
		}
		j.JobKind, j.ListenerEvent, j.ListenerIndex = kindExecutionJob, listenerEvents[l.Event], n.inst.Listener
		j.Headers = overHeaders(ownHeaders(n.el), j.Headers)
		b.createJob(n, j)
		return true, nil
	}
	n.inst.Listener = 0
	b.put(n.inst)
	return false, nil
}

// listened goes on behind a listener's job. The variables of a start listener are the element's own; those of an end listener go up.
func (b *Batch) listened(n *node, vars []byte) {
	if n.inst.Stage == state.EndListeners {
		b.propagate(b.outputScope(n), vars)
	} else {
		b.setLocals(n, vars)
	}
	n.inst.Listener++
	b.put(n.inst)
	b.push(n.inst.Root, step{Op: opRun, Key: n.inst.Key})
}

// ownHeaders are the custom headers of an element's own work.
func ownHeaders(el *bpmn.Element) []bpmn.Header {
	switch {
	case el.UserTask != nil:
		return el.UserTask.Headers
	case el.Job != nil:
		return el.Job.Headers
	}
	return nil
}

// overHeaders puts headers over those of the element.
func overHeaders(own []bpmn.Header, over []record.Header) []record.Header {
	var out []record.Header
	for _, h := range own {
		if !hasHeader(over, h.Key) {
			out = append(out, record.Header{Name: h.Key, Value: h.Value})
		}
	}
	return append(out, over...)
}

func hasHeader(list []record.Header, name string) bool {
	for _, h := range list {
		if h.Name == name {
			return true
		}
	}
	return false
}
