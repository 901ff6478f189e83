package config

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A GlobalListener is a task listener for the user tasks of all processes.
type GlobalListener struct {
	ID, Type string
	Events   []string // event types, or "all"
	Retries  int
	Priority int  // 0 to 100; higher runs first
	After    bool // run after the model's own listeners

	invalid bool // a field failed to parse
}

const (
	listenersPrefix = "camunda.cluster.globallisteners.usertask" // normalized key prefix of global task listeners
	maxListeners    = 100
)

// applyListenerKey applies k if it configures a global task listener, and reports whether it does. As in Camunda 8, an
// invalid value only produces a warning and disables that listener.
func (c *Config) applyListenerKey(k key) (warning string, ok bool) {
	if !hasKeyPrefix(k.normalized, listenersPrefix) {
		return "", false
	}
	number, field, _ := strings.Cut(strings.TrimPrefix(k.normalized, listenersPrefix+"."), ".")
	at, err := strconv.Atoi(number)
	if err != nil || at < 0 || at >= maxListeners {
		return fmt.Sprintf("ignored: expected a list of at most %d listeners, indexed from 0", maxListeners), true
	}
	for len(c.GlobalListeners) <= at {
		c.GlobalListeners = append(c.GlobalListeners, GlobalListener{Retries: 3, Priority: 50})
	}
	l := &c.GlobalListeners[at]
	if err := l.set(field, k.value); err != nil {
		l.invalid = true
		return "listener ignored: " + err.Error(), true
	}
	return "", true
}

func (l *GlobalListener) set(field, value string) (err error) {
	value = strings.TrimSpace(value)
	switch name, number, _ := strings.Cut(field, "."); name {
	case "id":
		l.ID = value
	case "type":
		l.Type = value
	case "eventtypes":
		if number == "" || number == "0" {
			l.Events = nil
		}
		for event := range strings.SplitSeq(value, ",") {
			l.Events = append(l.Events, strings.ToLower(strings.TrimSpace(event)))
		}
	case "retries":
		l.Retries, err = strconv.Atoi(value)
	case "priority":
		l.Priority, err = strconv.Atoi(value)
	case "afternonglobal":
		l.After, err = strconv.ParseBool(strings.ToLower(value))
	default:
		return fmt.Errorf("expected id, type, event-types, retries, priority or after-non-global, found %q", field)
	}
	if err != nil {
		return fmt.Errorf("expected a whole number, or true or false, found %q", shorten(value))
	}
	return nil
}

// validListeners removes invalid listeners and unused list indexes.
func validListeners(list []GlobalListener) []GlobalListener {
	return slices.DeleteFunc(list, func(l GlobalListener) bool {
		return l.invalid || l.ID == "" && l.Type == "" && l.Events == nil
	})
}
