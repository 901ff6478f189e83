package reference

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// Command is a command of the engine's scenario files. Fields that do not apply are zero.
type Command struct {
	Name      string
	Subject   string // a process id, message name or signal name
	Target    int64  // a process or element instance, which also stands for its job, task and incident
	Variables Variables
	Local     bool
	Millis    int64 // how far to advance the clock, or a message's time to live

	CorrelationKey, MessageID string

	Retries   int
	ErrorCode string

	Assignee         string
	Priority         int
	Deny, NoOverride bool

	Activities                 []string // of an ad-hoc sub-process
	Fulfilled, CancelRemaining bool
}

// execute starts a command and reports whether it is accepted.
func (w *world) execute(c Command) bool {
	for _, i := range w.instances {
		for n := range i.subscriptions {
			i.subscriptions[n].isResumed = false
		}
	}
	for n := range w.messages {
		w.messages[n].holders = nil
	}
	switch c.Name {
	case "create":
		p := w.processByID(c.Subject)
		w.schedule(step{action: enter, el: p.Root, start: p.NoneStart, locals: c.Variables})
	case "conditionals":
		for _, p := range w.processes {
			for _, start := range p.ConditionalStarts {
				if isTrue, _ := evaluateBool(start.Condition.Expr, nil, c.Variables); isTrue {
					w.schedule(step{action: enter, el: p.Root, start: start, result: c.Variables})
				}
			}
		}
	case "publish":
		return w.publish(message{name: c.Subject, correlationKey: c.CorrelationKey, id: c.MessageID, variables: c.Variables,
			published: w.now, expires: w.now + c.Millis})
	case "signal":
		w.broadcast(c.Subject, c.Variables)
	case "advance":
		w.until = w.now + c.Millis
	default:
		n := slices.IndexFunc(w.instances, func(i *instance) bool { return i.key == c.Target })
		return n >= 0 && w.executeOn(w.instances[n], c)
	}
	return true
}

func (w *world) executeOn(i *instance, c Command) bool {
	isSuspended := i.process().suspended
	switch {
	case c.Name == "cancel":
		return w.cancel(i)
	case c.Name == "suspend" && !isSuspended && i.phase != terminating:
		i.suspended = true
	case c.Name == "resume" && isSuspended:
		w.resume(i)
	case c.Name == "set" && (i.task.State == "" || i.task.State == "COMPLETED"):
		w.setVariables(i, c.Variables, c.Local)
	case isSuspended || c.Name == "suspend" || c.Name == "resume":
		return false
	case c.Name == "resolve":
		return w.resolve(i)
	case c.Name == "start":
		return i.el.AdHoc != nil && i.phase == active && !i.isFulfilled &&
			w.activateActivities(i, c.Activities, c.Variables, c.CancelRemaining)
	case c.Name == "complete" || c.Name == "fail" || c.Name == "throw" || c.Name == "update":
		return i.job.Type != "" && w.executeOnJob(i, c)
	default:
		return w.changeTask(i, c)
	}
	return true
}

func (w *world) setVariables(i *instance, variables Variables, isLocal bool) {
	if isLocal {
		w.setLocal(i, variables)
	} else {
		w.propagate(i, variables)
	}
}

// cancel terminates a root process instance. Tutti: a second cancellation skips the canceling listeners of user tasks,
// but not the cancel listeners of a process.
func (w *world) cancel(root *instance) bool {
	if root.parent != nil {
		return false
	}
	if root.phase != terminating {
		w.terminate(root)
		return true
	}
	isAccepted := false
	for _, i := range slices.Clone(w.instances) {
		if root.contains(i) && i.task.State == "CANCELING" {
			i.job, i.incident, i.listeners, isAccepted = Job{}, "", nil, true
			w.runListeners(i)
		}
	}
	return isAccepted
}

func (w *world) resolve(i *instance) bool {
	hasJob := i.job.Type != ""
	if i.incident == "" || hasJob && i.job.Retries == 0 {
		return false
	}
	if i.incident = ""; !hasJob {
		w.schedule(step{action: i.retry, at: i})
	}
	return true
}

func (w *world) executeOnJob(i *instance, c Command) bool {
	isListener := len(i.listeners) > 0
	switch {
	case c.Name == "update":
		i.job.Retries = c.Retries
	case i.incident != "" || c.Name == "throw" && isListener:
		return false
	case c.Name == "fail":
		if i.job.Retries = c.Retries; c.Retries == 0 {
			i.incident = noRetriesError(i)
		}
		w.setLocal(i, c.Variables)
	case c.Name == "throw":
		if catcher, event := findCatch(i, bpmn.ErrorEvent, c.ErrorCode); catcher != nil {
			i.job = Job{}
			w.interruptFrom(i, catcher, event, c.Variables)
		} else {
			i.incident = unhandledError
		}
	case i.task.isInTransition():
		return w.completeTaskListener(i, c)
	case isListener:
		if i.job, i.listeners = (Job{}), i.listeners[1:]; i.phase == activating {
			w.setLocal(i, c.Variables)
		} else {
			w.propagateResult(i.outputScope(), c.Variables)
		}
		w.schedule(step{action: continueListeners, at: i})
	case i.el.AdHoc != nil:
		if c.Fulfilled && len(c.Activities) > 0 || !w.activateActivities(i, c.Activities, c.Variables, c.CancelRemaining) {
			return false
		}
		i.job, i.waitsForMore, i.isFulfilled = Job{}, !c.Fulfilled, c.Fulfilled
		if c.Fulfilled && c.CancelRemaining {
			i.closeEventSubProcesses()
		}
		w.propagate(i, c.Variables)
	default:
		i.result = c.Variables
		w.finish(i)
	}
	return true
}

func noRetriesError(i *instance) string {
	switch {
	case i.task.isInTransition():
		return "TASK_LISTENER_NO_RETRIES"
	case len(i.listeners) > 0:
		return "EXECUTION_LISTENER_NO_RETRIES"
	case i.el.AdHoc != nil:
		return "AD_HOC_SUB_PROCESS_NO_RETRIES"
	}
	return "JOB_NO_RETRIES"
}
