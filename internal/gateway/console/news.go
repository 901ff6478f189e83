package console

import (
	"net/http"
	"strconv"
	"sync"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// maxNamed is how many instances are told by name. More of them are "everything".
const maxNamed = 100

// news is what a "changed" says: the process instances that changed, none where it was something else, or null when it may be anything.
type news struct {
	Instances []string `json:"instances"`
}

// listener is one reader of the news, and where they are. Who may see a part of what there is hears of that part only.
type listener struct {
	*Console
	at    projection.Positions
	watch *search.Watch // nil: nothing was told yet
}

// room is where changes are looked at, by one stream after the other.
type room struct {
	mu      sync.Mutex
	changes []projection.Change
}

// next tells what changed since it was called last; nothing: nil. Not ok: the stream has to end, as the reader may not come in any more, or
// the read model does not answer. A browser that may come back does so, and then asks for everything.
func (l *listener) next(r *http.Request) (what *news, ok bool) {
	view := l.o.See(r)
	switch {
	case view == nil:
		return nil, false
	case l.watch != nil && l.watch.IsFor(view):
		return l.since(view.SeesAll()), true
	}
	first := l.watch == nil
	_, l.at, _ = l.o.Store.Changes(nil, nil)
	var err error
	if l.watch, err = view.Watch(r.Context()); err != nil {
		return nil, false
	}
	if first {
		return nil, true
	}
	return &news{}, true // there are other rights now
}

// since goes on to where the read model is. Who sees all is told of each commit, as some remove rows that nobody is told of by name.
func (l *listener) since(all bool) *news {
	l.room.mu.Lock()
	defer l.room.mu.Unlock()
	if l.room.changes == nil {
		l.room.changes = make([]projection.Change, projection.NewsKept)
	}
	n, upTo, lost := l.o.Store.Changes(l.at, l.room.changes)
	l.at = upTo
	if lost {
		return &news{}
	}
	seen := l.watch.Seen(l.room.changes[:n])
	if len(seen) == 0 && !all {
		return nil
	}
	instances, named := []string{}, map[int64]bool{0: true}
	for _, change := range seen {
		if named[change.Instance] {
			continue
		}
		if len(instances) == maxNamed {
			return &news{}
		}
		named[change.Instance] = true
		instances = append(instances, strconv.FormatInt(change.Instance, 10))
	}
	return &news{instances}
}
