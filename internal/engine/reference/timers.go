package reference

import (
	"slices"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
)

// newTimer schedules a timer with a static date, duration or cycle of the form R3/PT10S.
func (w *world) newTimer(event *bpmn.Element) subscription {
	s, text := subscription{event: event, repetitions: 1}, event.Timer.Expr.Source
	if event.Timer.Kind == bpmn.TimerDate {
		date, _ := feel.ParseDateTime(text)
		s.due, _ = date.Millis()
		return s
	}
	if repetitions, interval, isCycle := strings.Cut(text, "/"); isCycle {
		s.repetitions, _ = strconv.Atoi(repetitions[1:])
		text = interval
	}
	s.due = w.after(text)
	s.interval = s.due - w.now
	return s
}

// after returns the time at which an ISO 8601 duration will have passed.
func (w *world) after(text string) int64 {
	duration, _ := feel.ParseDuration(text)
	then, _ := duration.AddToMillis(w.now)
	return then
}

func (s *subscription) isDue(now int64) bool { return s.repetitions > 0 && s.due <= now }

// reschedule counts one firing of a timer. Tutti: an overdue cycle fires once, and keeps its rhythm.
func (s *subscription) reschedule(now int64) {
	s.repetitions--
	for s.repetitions > 0 && s.due <= now {
		s.due += s.interval
	}
}

// advanceClock moves the clock to the next due timer, or to the end of the command.
func (w *world) advanceClock() {
	timers := slices.Clone(w.startTimers)
	for _, i := range w.instances {
		if !i.process().suspended {
			timers = append(timers, i.subscriptions...)
		}
	}
	w.now = w.until
	for _, s := range timers {
		if s.isDue(w.now) {
			w.now = s.due
		}
	}
}

// delivery is a due timer or a buffered message that can trigger an event.
type delivery struct {
	to        *instance
	time      int64
	isResumed bool
	canSkip   bool // another instance may have reserved the message
	move      func()
}

// deliveryMoves returns the moves that deliver due timers and buffered messages, or let a resumed instance catch up.
func (w *world) deliveryMoves() (moves []func()) {
	var deliveries []delivery
	for _, i := range w.instances {
		if i.resuming && !w.hasSteps(i) {
			moves = append(moves, func() { i.resuming = false })
		}
		if len(i.subscriptions) == 0 || !w.canRun(i) {
			continue
		}
		deliveries = append(deliveries, w.firstBufferedMessage(i)...)
		for n := range i.subscriptions {
			if s := &i.subscriptions[n]; s.isDue(w.now) {
				deliveries = append(deliveries, delivery{i, s.due, s.isResumed, false, func() {
					s.reschedule(w.now)
					w.trigger(i, s.event, nil)
				}})
			}
		}
	}
	for _, d := range deliveries {
		if !d.isResumed || !d.to.process().resuming && !slices.ContainsFunc(deliveries, d.follows) {
			moves = append(moves, d.move)
		}
	}
	for n := range w.startTimers {
		if s := &w.startTimers[n]; s.isDue(w.now) {
			moves = append(moves, func() {
				s.reschedule(w.now)
				w.schedule(step{action: enter, el: s.event.Process.Root, start: s.event})
			})
		}
	}
	return append(moves, w.bufferedStartMoves()...)
}
