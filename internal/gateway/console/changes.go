package console

import (
	"net/http"
	"strconv"
	"sync"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// maxListedInstances limits the instance keys in one event. Beyond it, the event says that anything may have changed.
const maxListedInstances = 100

// changeEvent is the data of a "changed" event. Instances is empty if no instance was affected, and null if anything
// may have changed.
type changeEvent struct {
	Instances []string `json:"instances"`
}

// changeReader follows the change feed for one stream and filters it by the caller's permissions.
type changeReader struct {
	*Console
	positions projection.Positions
	watch     *search.Watch // nil before the first call to next
}

// changeBuffer is scratch space that all streams share.
type changeBuffer struct {
	mu      sync.Mutex
	changes []projection.Change
}

// next returns the changes since the previous call, or nil. ok is false if the stream must end because the caller is no
// longer authenticated or the read model failed. Browsers then reconnect and reload.
func (l *changeReader) next(r *http.Request) (event *changeEvent, ok bool) {
	view := l.options.CurrentView(r)
	switch {
	case view == nil:
		return nil, false
	case l.watch != nil && l.watch.IsFor(view):
		return l.advance(view.CanReadAllInstances()), true
	}
	first := l.watch == nil
	_, l.positions, _ = l.options.Store.Changes(nil, nil)
	var err error
	if l.watch, err = view.Watch(r.Context()); err != nil {
		return nil, false
	}
	if first {
		return nil, true
	}
	return &changeEvent{}, true // the caller's permissions have changed
}

// advance reads to the end of the change feed. If all is set it always returns an event, because some deletions have no
// feed entry.
func (l *changeReader) advance(all bool) *changeEvent {
	l.changeBuffer.mu.Lock()
	defer l.changeBuffer.mu.Unlock()
	if l.changeBuffer.changes == nil {
		l.changeBuffer.changes = make([]projection.Change, projection.ChangeFeedCapacity)
	}
	n, upTo, lost := l.options.Store.Changes(l.positions, l.changeBuffer.changes)
	l.positions = upTo
	if lost {
		return &changeEvent{}
	}
	seen := l.watch.Filter(l.changeBuffer.changes[:n])
	if len(seen) == 0 && !all {
		return nil
	}
	instances, named := []string{}, map[int64]bool{0: true}
	for _, change := range seen {
		if named[change.Instance] {
			continue
		}
		if len(instances) == maxListedInstances {
			return &changeEvent{}
		}
		named[change.Instance] = true
		instances = append(instances, strconv.FormatInt(change.Instance, 10))
	}
	return &changeEvent{instances}
}
