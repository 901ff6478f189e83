package engine

import (
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Activity is one activity of an ad-hoc sub-process to start, with variables of its own.
type Activity struct {
	ElementID string
	Variables []byte // a document
}

// ActivateActivities starts activities of an ad-hoc sub-process: all of them, or on any error none.
type ActivateActivities struct {
	AdHoc      int64 // element instance
	Activities []Activity
	CancelRest bool // what is active in it ends
}

func (c *ActivateActivities) size() (bytes int) {
	for _, a := range c.Activities {
		bytes += len(a.Variables)
	}
	return bytes
}

func (c *ActivateActivities) execute(b *Batch, _ Call) (any, *Rejection) {
	n, r := b.open(c.AdHoc)
	if r != nil {
		return nil, r
	}
	if n == nil || n.el.Type != bpmn.AdHocSubProcess || n.inst.Stage != state.Work || closed(n) {
		return nil, reject(NotFound, "No ad-hoc sub-process with key %d is active.", c.AdHoc)
	}
	if len(c.Activities) == 0 {
		return nil, reject(InvalidArgument, "The field 'elements' must name at least one activity to start, but is empty.")
	}
	els, r := adHocActivities(n, c.Activities)
	if r != nil {
		return nil, r
	}
	b.enterAll(n, els, c.Activities, c.CancelRest)
	return nil, nil
}

// adHocActivities finds the activities that somebody wants to start.
func adHocActivities(n *node, wanted []Activity) ([]*bpmn.Element, *Rejection) {
	if n.inst.Fulfilled && len(wanted) > 0 {
		return nil, reject(InvalidArgument, "Nothing more can be started in ad-hoc sub-process %d: its completion condition is fulfilled.", n.inst.Key)
	}
	if n.inst.Interrupted {
		return nil, reject(InvalidArgument,
			"Ad-hoc sub-process %d cannot activate elements: an event sub-process has interrupted it.", n.inst.Key)
	}
	var out []*bpmn.Element
	var unknown []string
	for _, w := range wanted { // one may come several times: a language model asks the same tool two things at once
		el := activity(n.el.AdHoc, w.ElementID)
		if el == nil {
			unknown = append(unknown, "'"+w.ElementID+"'")
		}
		out = append(out, el)
	}
	if unknown != nil {
		return nil, reject(NotFound, "Ad-hoc sub-process '%s' (%d) has no activity that could be started with the id %s.", n.el.ID, n.inst.Key, strings.Join(unknown, ", "))
	}
	return out, nil
}

func (b *Batch) enterAll(n *node, els []*bpmn.Element, with []Activity, cancelRest bool) {
	if cancelRest {
		b.push(n.inst.Root, step{Op: opReplace, Key: n.inst.Key}) // behind what is only about to begin
	}
	for i, el := range els {
		b.enterAdHoc(n, el, with[i].Variables)
	}
}

// AdHocResult is what the worker of an ad-hoc sub-process says of what comes next.
type AdHocResult struct {
	Activate   []Activity
	Fulfilled  bool // nothing more comes
	CancelRest bool // what is active ends
}

// completeAdHocJob does what the worker of an ad-hoc sub-process has decided. The job's variables go up from the
// sub-process, as those of any job.
func (c *CompleteJob) completeAdHocJob(b *Batch, n *node, j *record.Job) *Rejection {
	r := c.AdHoc
	if r == nil {
		r = &AdHocResult{}
	}
	if r.Fulfilled && len(r.Activate) > 0 {
		return reject(InvalidArgument, "Job %d cannot fulfil the completion condition of ad-hoc sub-process '%s' and start activities at once. Leave out one of them.", j.Key, n.el.ID)
	}
	els, refused := adHocActivities(n, r.Activate)
	if refused != nil {
		return refused
	}
	b.endJob(n, j, jobCompleted)
	b.propagate(n, c.Variables)
	if r.Fulfilled {
		b.fulfil(n, r.CancelRest, 0)
		return nil
	}
	b.enterAll(n, els, r.Activate, r.CancelRest)
	return nil
}
