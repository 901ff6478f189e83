package engine

import (
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Activity is an element to activate in an ad-hoc sub-process.
type Activity struct {
	ElementID string
	Variables []byte // JSON object of local variables
}

// ActivateActivities activates elements of an ad-hoc sub-process, either all or none.
type ActivateActivities struct {
	AdHoc           int64 // element instance key of the sub-process
	Activities      []Activity
	CancelRemaining bool // terminate the currently active children
}

// Execute implements Command.
func (c *ActivateActivities) Execute(tx *Tx, _ Call) (any, *Rejection) {
	n, r := tx.Instances.ForCommand(c.AdHoc)
	if r != nil {
		return nil, r
	}
	if n == nil || n.Element.Type != bpmn.AdHocSubProcess || n.Instance.Stage != state.Work || IsClosing(n) {
		return nil, Reject(NotFound, "No ad-hoc sub-process with key %d is active.", c.AdHoc)
	}
	if len(c.Activities) == 0 && !c.CancelRemaining {
		return nil, Reject(InvalidArgument, "The field 'elements' must name at least one activity to start, but is empty.")
	}
	els, r := resolveAdHocActivities(n, c.Activities)
	if r != nil {
		return nil, r
	}
	startAdHocActivities(tx, n, els, c.Activities, c.CancelRemaining)
	return nil, nil
}

// resolveAdHocActivities looks up the requested activities and checks that n can activate them.
func resolveAdHocActivities(n *Node, wanted []Activity) ([]*bpmn.Element, *Rejection) {
	if n.Instance.Fulfilled && len(wanted) > 0 {
		return nil, Reject(InvalidState,
			"Ad-hoc sub-process %d cannot activate elements: its completion condition is fulfilled.", n.Instance.Key)
	}
	if n.Instance.Interrupted {
		return nil, Reject(InvalidState,
			"Ad-hoc sub-process %d cannot activate elements: an event sub-process has interrupted it.", n.Instance.Key)
	}
	var out []*bpmn.Element
	var unknown []string
	for _, w := range wanted { // duplicates are allowed: an agent may call a tool twice in parallel
		el := findAdHocActivity(n.Element.AdHoc, w.ElementID)
		if el == nil {
			unknown = append(unknown, "'"+w.ElementID+"'")
		}
		out = append(out, el)
	}
	if unknown != nil {
		return nil, Reject(NotFound, "Ad-hoc sub-process '%s' (%d) has no activatable element with id %s.",
			n.Element.ID, n.Instance.Key, strings.Join(unknown, ", "))
	}
	return out, nil
}

func startAdHocActivities(tx *Tx, n *Node, els []*bpmn.Element, with []Activity, cancelRemaining bool) {
	if cancelRemaining {
		// runs after pending activations, so it covers them
		tx.Schedule(n.Instance.Root, Step{Op: opTerminateExisting, Key: n.Instance.Key})
	}
	for i, el := range els {
		startAdHocActivity(tx, n, el, with[i].Variables)
	}
}

// AdHocResult is the result of the job of an ad-hoc sub-process.
type AdHocResult struct {
	Activate        []Activity
	Fulfilled       bool // the completion condition is fulfilled
	CancelRemaining bool // terminate the currently active children
}

// completeAdHocJob completes the job of an ad-hoc sub-process, propagates its variables and applies its result.
func (c *CompleteJob) completeAdHocJob(tx *Tx, n *Node, j *record.Job) *Rejection {
	r := c.AdHoc
	if r == nil {
		r = &AdHocResult{}
	}
	if r.Fulfilled && len(r.Activate) > 0 {
		return Reject(InvalidArgument, "Job %d cannot both fulfill the completion condition of ad-hoc sub-process '%s' "+
			"and activate elements. Remove one of the two.", j.Key, n.Element.ID)
	}
	els, rejection := resolveAdHocActivities(n, r.Activate)
	if rejection != nil {
		return rejection
	}
	c.finishJob(tx, n, j)
	tx.Variables.propagate(n, c.Variables)
	if r.Fulfilled {
		fulfillAdHoc(tx, n, r.CancelRemaining, 0)
		return nil
	}
	startAdHocActivities(tx, n, els, r.Activate, r.CancelRemaining)
	return nil
}
