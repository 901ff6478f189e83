package peer

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"
)

const (
	maxLending = 2                // copies that a node gives at once
	slowest    = 30 * time.Second // that a piece of a copy may take to leave
)

// lend gives another node a copy of this one's data.
func (p *Peer) lend(l *line) error {
	p.running.Go(func() { l.write(nothing) })
	p.running.Go(func() {
		_, _, err := readFrame(l.in, 0, nil) // only beats come, and then the end
		l.end(err)
	})
	var err error
	w := &copyWriter{line: l, buf: begin(make([]byte, 0, 4*pieceSize))}
	switch n := p.lending.Add(1); {
	case p.o.Copy == nil:
		err = errors.New("it gives no copies")
	case n > maxLending:
		err = fmt.Errorf("it gives %d copies already; try again later", maxLending)
	default:
		if err = p.o.Copy(l.ctx, w); err == nil {
			err = w.flush()
		}
	}
	p.lending.Add(-1)
	last := whole
	if w.buf = w.buf[:headSize]; err != nil {
		last = broken
		w.buf = append(w.buf, err.Error()[:min(len(err.Error()), pieceSize)]...)
	}
	if w.send(last) == nil {
		<-l.ctx.Done() // the other closes when it has read everything
	}
	return err
}

// copyWriter makes frames of what is written.
type copyWriter struct {
	line *line
	buf  []byte // a frame that is not closed yet
}

func (w *copyWriter) Write(b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		room := min(cap(w.buf)-len(w.buf), len(b)-n)
		w.buf = append(w.buf, b[n:n+room]...)
		if n += room; len(w.buf) == cap(w.buf) {
			err = w.flush()
		}
	}
	return n, err
}

func (w *copyWriter) flush() error {
	if len(w.buf) == headSize {
		return nil
	}
	return w.send(data)
}

// send closes the frame and writes it, beside the beats of the line. Whoever takes nothing for long must not hold up
// what stands still for its copy.
func (w *copyWriter) send(k kind) error {
	_ = w.line.conn.SetWriteDeadline(time.Now().Add(slowest))
	_, err := w.line.conn.Write(closeFrame(w.buf, 0, k))
	_ = w.line.conn.SetWriteDeadline(time.Time{})
	w.buf = w.buf[:headSize]
	if err != nil {
		w.line.end(err)
	}
	return err
}

// Fetch asks the node at an address for a copy of its data. Reading gives io.EOF when it is whole, and ErrBroken or a
// *Refusal when it is not. ctx is for the whole copy. Close when done.
func (p *Peer) Fetch(ctx context.Context, address string) (io.ReadCloser, error) {
	l, err := p.dial(ctx, address, protocolCopy, 0)
	if err == nil {
		err = p.keep(l)
	}
	if err == nil && !p.start(func() { l.write(nothing) }) {
		err = net.ErrClosed
	}
	if err != nil {
		return nil, unreachable(address, err)
	}
	stop := context.AfterFunc(ctx, func() { l.end(context.Cause(ctx)) })
	return &fetched{address: address, line: l, stop: stop}, nil
}

// fetched is a copy that is coming in.
type fetched struct {
	address string
	line    *line
	stop    func() bool
	left    int   // of the frame that is being read
	err     error // of all further reads
}

func (f *fetched) Read(b []byte) (int, error) {
	for f.left == 0 && f.err == nil && len(b) > 0 {
		if f.err = f.next(); f.err != nil {
			f.line.end(f.err) // so that the other is free, whenever Close comes
		}
	}
	if f.err != nil || len(b) == 0 {
		return 0, f.err
	}
	n, err := f.line.in.Read(b[:min(len(b), f.left)])
	f.left -= n
	if err != nil {
		f.err = f.cut(err)
	}
	return n, f.err
}

// next begins a frame.
func (f *fetched) next() error {
	k, size, err := readHead(f.line.in, 4*pieceSize)
	switch {
	case err != nil:
		return f.cut(err)
	case k == data:
		f.left = size
		return nil
	case k == whole:
		return io.EOF
	case k == broken:
		text, err := readPayload(f.line.in, size, nil)
		if err != nil {
			return f.cut(err)
		}
		return &Refusal{string(text)}
	}
	return f.cut(fmt.Errorf("a frame of kind %d in a copy", k))
}

func (f *fetched) cut(err error) error {
	if cause := context.Cause(f.line.ctx); cause != nil {
		err = cause
	}
	return unanswered(f.address, err)
}

// Close ends the copy, at whatever point it is.
func (f *fetched) Close() error {
	f.stop()
	f.line.end(io.ErrClosedPipe)
	return nil
}
