package reference

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// message is a published message.
type message struct {
	name, correlationKey, id string
	variables                Variables
	published, expires       int64
	receivers                []*bpmn.Process // each process receives a message once
	// offeredTo lists the processes of which an instance waited at the publication. The message starts none of them,
	// even if that instance ends first, until an instance that its correlation key has started ends.
	offeredTo []*bpmn.Process
	holders   []holder // during the current command
}

// holder is an instance that may have reserved a buffered message, although it does not receive it in the end.
type holder struct {
	key     int64
	process *bpmn.Process
}

func (m *message) addReceiver(p *bpmn.Process) { m.receivers = append(slices.Clip(m.receivers), p) }

// isAvailable reports whether the message at index n is buffered, and is neither delivered nor on its way to a process.
func (w *world) isAvailable(n int, p *bpmn.Process) bool {
	return w.now < w.messages[n].expires && !slices.Contains(w.messages[n].receivers, p) &&
		!slices.ContainsFunc(w.steps, func(s step) bool { return s.message == n+1 && s.el.Process == p })
}

func (m *message) matches(s subscription) bool {
	return s.event.Message != nil && s.event.Message.Name == m.name && s.correlationKey == m.correlationKey
}

// publish passes a message to any one subscription of each process, and buffers it. It rejects a duplicate. Tutti: a
// start event gets the message only if no instance of its process waits for it.
func (w *world) publish(m message) bool {
	if m.id != "" && slices.ContainsFunc(w.messages, func(old message) bool {
		return old.name == m.name && old.correlationKey == m.correlationKey && old.id == m.id && w.now < old.expires
	}) {
		return false
	}
	for _, p := range w.processes {
		var receivers []step
		for _, i := range w.instances {
			for _, s := range i.subscriptions {
				if i.el.Process == p && m.matches(s) && !i.process().suspended {
					receivers = append(receivers, step{action: trigger, at: i, el: s.event, result: m.variables,
						message: len(w.messages) + 1})
				}
			}
		}
		if len(receivers) > 0 {
			m.offeredTo = append(m.offeredTo, p)
			w.schedule(receivers[w.choose(len(receivers))])
		} else if start, ok := w.startByMessage(p, &m); ok {
			m.addReceiver(p)
			w.schedule(start)
		}
	}
	w.messages = append(w.messages, m)
	return true
}

// buffer buffers the message of a throw event, which needs a time to live. Tutti: zeebe:publishMessage is supported.
func (w *world) buffer(m *bpmn.Message, variables Variables) {
	w.messages = append(w.messages, message{name: m.Name, correlationKey: m.Publish.CorrelationKey.Source,
		variables: variables, published: w.now, expires: w.after(m.Publish.TimeToLive.Source)})
}

// startByMessage returns the step that starts a process, unless its correlation key has started an active instance.
func (w *world) startByMessage(p *bpmn.Process, m *message) (step, bool) {
	n := slices.IndexFunc(p.MessageStarts, func(start *bpmn.Element) bool { return start.Message.Name == m.name })
	if n < 0 || m.correlationKey != "" && (slices.ContainsFunc(w.instances, func(i *instance) bool {
		return i.el == p.Root && i.startKey == m.correlationKey
	}) || slices.ContainsFunc(w.steps, func(s step) bool { return s.el == p.Root && s.startKey == m.correlationKey })) {
		return step{}, false
	}
	start := p.MessageStarts[n]
	return step{action: enter, el: p.Root, start: start, result: m.variables, startKey: m.correlationKey}, true
}

// releaseStartKey lets all buffered messages with the start key of the ended process instance i start its process.
func (w *world) releaseStartKey(i *instance) {
	for n := range w.messages {
		if m := &w.messages[n]; i.startKey != "" && m.correlationKey == i.startKey {
			m.offeredTo = slices.DeleteFunc(slices.Clone(m.offeredTo), func(p *bpmn.Process) bool { return p == i.el.Process })
		}
	}
}

// bufferedStartMoves returns the moves that start a process with a message that had to wait for an instance to end.
func (w *world) bufferedStartMoves() (moves []func()) {
	for _, p := range w.processes {
		var keys []string
		for n := range w.messages {
			m := &w.messages[n]
			if start, ok := w.startByMessage(p, m); ok && w.isAvailable(n, p) && !slices.Contains(m.offeredTo, p) &&
				!slices.Contains(keys, m.correlationKey) {
				keys = append(keys, m.correlationKey)
				moves = append(moves, func() {
					m.addReceiver(p)
					w.schedule(start)
				})
			}
		}
	}
	return moves
}

// recordHolders follows every command and step. Tutti: an instance that was resumed or has several message events
// reserves the oldest buffered message of each, and receives them in order. Meanwhile other instances of its process
// skip these messages.
func recordHolders(w *world) {
	for _, i := range w.instances {
		isOther := func(s subscription) bool { return s.event.Message == nil }
		events := slices.DeleteFunc(slices.Clone(i.subscriptions), isOther)
		if len(events) == 0 || len(events) == 1 && !events[0].isResumed || i.process().suspended {
			continue
		}
		for n := range w.messages {
			m, h := &w.messages[n], holder{i.key, i.el.Process}
			if slices.ContainsFunc(events, m.matches) && w.isAvailable(n, h.process) && !slices.Contains(m.holders, h) {
				m.holders = append(slices.Clip(m.holders), h)
			}
		}
	}
}

// firstBufferedMessage returns the possible deliveries of the oldest buffered message that an instance waits for.
// Tutti: messages of the same millisecond have no order if their correlation keys, and so their partitions, differ.
func (w *world) firstBufferedMessage(i *instance) (deliveries []delivery) {
	oldest, oldestTime := map[string]int{}, w.now // of the messages that i cannot skip; the map is by correlation key
	isCompetitor := func(h holder) bool { return h.process == i.el.Process && h.key != i.key }
	for n := range w.messages {
		m := &w.messages[n]
		for _, s := range i.subscriptions {
			first, exists := oldest[m.correlationKey]
			if !m.matches(s) || !w.isAvailable(n, i.el.Process) || exists && first != n || oldestTime < m.published {
				continue
			}
			canSkip := slices.ContainsFunc(m.holders, isCompetitor)
			if !canSkip {
				oldest[m.correlationKey], oldestTime = n, m.published
			}
			deliveries = append(deliveries, delivery{i, m.published, s.isResumed, canSkip, func() {
				m.addReceiver(i.el.Process)
				w.trigger(i, s.event, m.variables)
			}})
		}
	}
	return deliveries
}
