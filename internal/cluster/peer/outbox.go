package peer

import (
	"encoding/binary"
	"errors"
	"runtime"
	"slices"
	"sync"
)

// A parcel is the request or answer of a call on its way out, or a word about one.
type parcel struct {
	kind kind
	id   uint64
	head []byte // of a request: its time and name
	body []byte
	next int    // how much of the body has left
	left func() // called when all of it has, if there is something to do then

	begun, gone bool // a part of it has left, all of it has
}

// An outbox holds the parcels of a line. They leave piece by piece in turns, so that a small one need not wait for a
// large one.
type outbox struct {
	line  *line
	mu    sync.Mutex
	queue []*parcel
}

func (o *outbox) post(p *parcel) {
	o.mu.Lock()
	o.queue = append(o.queue, p)
	o.mu.Unlock()
	signal(o.line.wake)
}

// withdraw takes a parcel back. begun: some of it has left; gone: all of it has, and it cannot be taken back.
func (o *outbox) withdraw(p *parcel) (begun, gone bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if !p.gone {
		o.queue = slices.DeleteFunc(o.queue, func(q *parcel) bool { return q == p })
	}
	return p.begun, p.gone
}

// crowd is from how many open calls on the writer lets others run first, so that more of them have something for it:
// together they cost a third of the processor time that each would take alone. With fewer it would only make them wait.
const crowd = 8

// write appends what leaves next to the line's buffer.
func (o *outbox) write(buf []byte, open int) []byte {
	if open >= crowd {
		runtime.Gosched()
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	for len(o.queue) > 0 && len(buf) < pieceSize {
		p := o.queue[0]
		o.queue[0] = nil
		o.queue = o.queue[1:]
		buf = p.appendPiece(buf)
		if !p.gone {
			o.queue = append(o.queue, p)
		} else if p.left != nil {
			p.left()
		}
	}
	return buf
}

// appendPiece writes id | head | size of the body | piece at first, and id | piece from then on.
func (p *parcel) appendPiece(buf []byte) []byte {
	start, k := len(buf), more
	buf = binary.AppendUvarint(begin(buf), p.id)
	if !p.begun {
		k, p.begun = p.kind, true
		buf = append(buf, p.head...)
		buf = binary.AppendUvarint(buf, uint64(len(p.body)))
	}
	piece := p.body[p.next:min(len(p.body), p.next+pieceSize)]
	buf = append(buf, piece...)
	p.next += len(piece)
	p.gone = p.next == len(p.body)
	return closeFrame(buf, start, k)
}

// longestFrame of calls has a piece, a name and some numbers.
const longestFrame = pieceSize + maxName + 64

var errMangled = errors.New("a frame of a call is mangled")

// fields is a frame that is being read, field by field. After the first that is not there come zeros, and ok is false.
type fields struct {
	rest []byte
	ok   bool
}

func (f *fields) number() uint64 {
	v, n := binary.Uvarint(f.rest)
	if n <= 0 {
		f.rest, f.ok = nil, false
		return 0
	}
	f.rest = f.rest[n:]
	return v
}

func (f *fields) text(longest uint64) string {
	n := f.number()
	if n > longest || n > uint64(len(f.rest)) {
		f.rest, f.ok = nil, false
		return ""
	}
	s := string(f.rest[:n])
	f.rest = f.rest[n:]
	return s
}

// A body comes in by pieces.
type body struct {
	bytes []byte
	size  int
}

// body begins one with the rest of the frame.
func (f *fields) body() body {
	size := f.number()
	if size > MaxBody || uint64(len(f.rest)) > size {
		f.ok = false
		return body{}
	}
	return body{bytes: append(grow(nil, int(size)), f.rest...), size: int(size)}
}

func (b *body) add(piece []byte) bool {
	if len(piece) > b.size-len(b.bytes) {
		return false
	}
	for len(b.bytes)+len(piece) > cap(b.bytes) {
		b.bytes = grow(b.bytes, b.size)
	}
	b.bytes = append(b.bytes, piece...)
	return true
}

func (b *body) whole() bool { return len(b.bytes) == b.size }
