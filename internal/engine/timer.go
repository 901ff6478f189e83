package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/bpmn/schedule"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// timerSpec is an evaluated timer definition.
type timerSpec struct {
	due     int64
	repeats int32  // total number of firings; -1 for unlimited
	cycle   string // cycle expression; empty if the timer fires once
}

// evaluateTimer evaluates a timer definition relative to the current time.
func (ex *Expressions) evaluateTimer(t *bpmn.Timer, vars feel.Variables) (timerSpec, *Failure) {
	r, f := ex.evaluate(t.Expr, vars)
	if f != nil {
		return timerSpec{}, f
	}
	text, ok := r.AsString()
	if !ok { // use the ISO 8601 form of durations and date-times; other types fail to parse
		text = unquote(r.AppendJSON(nil))
	}
	p, err := parseTimer(ex.tx, t.Kind, text)
	if err != nil {
		return timerSpec{}, &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"The timer expression '%s' must return a %s, but returned '%s': %v.", t.Expr.Source, t.Kind, text, err) +
			formatWarnings(r.warnings)}
	}
	return p, nil
}

func parseTimer(tx *Tx, kind bpmn.TimerKind, text string) (timerSpec, error) {
	switch kind {
	case bpmn.TimerDuration:
		d, err := schedule.ParseDuration(text)
		if err != nil {
			return timerSpec{}, err
		}
		due, ok := d.AddTo(tx.now)
		if !ok {
			return timerSpec{}, fmt.Errorf("it exceeds the supported time range")
		}
		return timerSpec{due: due, repeats: 1}, nil
	case bpmn.TimerDate:
		at, err := schedule.ParseDate(text)
		return timerSpec{due: max(at, tx.now), repeats: 1}, err // a past date fires immediately
	}
	c, err := schedule.ParseCycle(text)
	if err != nil {
		return timerSpec{}, err
	}
	due, ok := c.First(tx.now)
	if !ok {
		return timerSpec{}, fmt.Errorf("it has no future occurrence")
	}
	return timerSpec{due: due, repeats: int32(c.Repetitions), cycle: text}, nil
}

// startTimer stores t and schedules its firing.
func startTimer(tx *Tx, t *state.Timer) {
	tx.State.PutTimer(t)
	noteDueTime(tx, t.DueAt)
}

// triggerTimer triggers the event of the timer in s and reschedules a cycle.
func triggerTimer(tx *Tx, s *Step) {
	t := PayloadOf[state.Timer](s)
	if t.Instance == 0 {
		triggerStartTimer(tx, t)
		return
	}
	n := tx.Instances.Node(t.Instance)
	if n == nil {
		return
	}
	el := n.Model.Process.Elements[t.Element]
	if tx.Subscriptions.trigger(n, t.Element, nil) && el != n.Element && !el.Interrupting {
		rescheduleTimer(tx, t)
	}
}

// triggerStartTimer starts a process instance. If the model cannot be parsed it raises an alarm but keeps the cycle
// running, because the file may be repaired.
func triggerStartTimer(tx *Tx, t *state.Timer) {
	m := tx.Definitions.modelOrPlaceholder(t.Definition)
	if m == nil {
		return
	}
	if m.parseErr != nil {
		raiseAlarm(tx, fmt.Sprintf("a timer that starts the process '%s': %v", m.Definition.ID, m.parseErr))
		rescheduleTimer(tx, t)
		return
	}
	n := tx.Lifecycle.createInstance(m, &state.Process{Tenant: m.Definition.TenantID, ProcessID: m.Definition.ID}, 0)
	tx.Lifecycle.startProcess(n, state.Start{Element: t.Element})
	rescheduleTimer(tx, t)
}

// rescheduleTimer schedules the next firing of a timer cycle. Missed periods are skipped and use up no repetitions.
func rescheduleTimer(tx *Tx, t *state.Timer) {
	if t.Cycle == "" || t.Repeats == 0 || t.Repeats == 1 {
		return
	}
	c, err := schedule.ParseCycle(t.Cycle)
	if err != nil {
		return
	}
	next, ok := c.After(t.DueAt, tx.now)
	if !ok {
		return
	}
	again := *t
	again.Key, again.DueAt = tx.NewKey(), next
	if again.Repeats > 0 {
		again.Repeats--
	}
	startTimer(tx, &again)
}
