package peer

import (
	"bufio"
	"context"
	"net"
	"sync/atomic"
)

// A line is one connection between two nodes that have greeted each other. One goroutine writes to it (write), one
// reads (in).
type line struct {
	conn  net.Conn
	in    *bufio.Reader
	pulse *pulse
	node  uint64 // who is at the other end

	ctx  context.Context // ends with the line; its cause says why
	stop context.CancelCauseFunc
	wake chan struct{} // there is something to write
	due  atomic.Bool   // nothing was written for a while: say that this node lives

	silent, idle int         // ticks, known to the watch only
	worked       atomic.Bool // something else than a beat was written since the last tick
	unused       func() bool // nil: the line is never given up. It tells that nobody will use the line any more
}

func newLine(ctx context.Context, conn net.Conn, p *pulse) *line {
	l := &line{conn: conn, in: bufio.NewReaderSize(conn, pieceSize), pulse: p, wake: make(chan struct{}, 1)}
	l.ctx, l.stop = context.WithCancelCause(ctx)
	return l
}

// end ends the line for a reason; only the first one counts. It goes round TLS, whose goodbye could wait for a peer
// that does not read.
func (l *line) end(cause error) {
	l.stop(cause)
	_ = l.pulse.Close()
}

// write sends what next gives until the line ends. next appends frames to a buffer, about a piece at a time; none when
// there is nothing to say. Whoever puts something where next finds it signals wake.
func (l *line) write(next func([]byte) []byte) {
	var buf []byte
	for l.ctx.Err() == nil {
		if cap(buf) > 4*pieceSize { // a large message is no reason to keep its memory
			buf = nil
		}
		if buf = next(buf[:0]); len(buf) > 0 {
			l.worked.Store(true)
		} else if l.due.Swap(false) {
			buf = closeFrame(begin(buf), 0, beat)
		} else {
			select {
			case <-l.wake:
			case <-l.ctx.Done():
			}
			continue
		}
		if _, err := l.conn.Write(buf); err != nil {
			l.end(err)
		}
	}
}

// nothing is the next of a line whose other direction matters.
func nothing(buf []byte) []byte { return buf }

// pulse is a connection below TLS that notes whether anything comes and goes.
type pulse struct {
	net.Conn
	reading, heard, said atomic.Bool
}

func (p *pulse) Read(b []byte) (int, error) {
	p.reading.Store(true)
	n, err := p.Conn.Read(b)
	p.reading.Store(false)
	if n > 0 {
		p.heard.Store(true)
	}
	return n, err
}

func (p *pulse) Write(b []byte) (int, error) {
	n, err := p.Conn.Write(b)
	p.said.Store(true)
	return n, err
}
