package peer

import (
	"context"
	"fmt"
	"net"
	"time"
)

const (
	beats    = 5           // ticks of the watch within the patience
	idleTime = time.Minute // after this long a line that nobody uses is closed
)

// watch finds the lines whose other end has fallen silent: both ends say something at every tick, so that hearing
// nothing for the patience of the cluster means that the other is gone, whatever the system still believes about the
// connection. Ticks that this process slept through are not counted, as it may have been the one that stood still.
func (p *Peer) watch() {
	ticker := time.NewTicker(p.o.Patience / beats)
	defer ticker.Stop()
	var lines []*line
	for {
		select {
		case <-p.ctx.Done():
			return
		case <-ticker.C:
		}
		lines = lines[:0]
		p.mu.Lock()
		for l := range p.lines {
			lines = append(lines, l)
		}
		p.mu.Unlock()
		for _, l := range lines {
			l.tick(p.o.Patience)
		}
		clear(lines)
	}
}

func (l *line) tick(patience time.Duration) {
	if l.pulse.heard.Swap(false) || !l.pulse.reading.Load() { // who does not listen cannot complain
		l.silent = 0
	} else if l.silent++; l.silent > beats {
		l.end(fmt.Errorf("nothing was heard for %v", patience))
		return
	}
	if !l.pulse.said.Swap(false) {
		l.due.Store(true)
		signal(l.wake)
	}
	if l.worked.Swap(false) {
		l.idle = 0
	} else if l.idle++; l.unused != nil && time.Duration(l.idle)*patience/beats > idleTime && l.unused() {
		l.end(errUnused)
	}
}

// keep enters a line with the watch until it ends. When it cannot, the line is over.
func (p *Peer) keep(l *line) (err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closing {
		err = net.ErrClosed
	} else if len(p.lines) >= maxLines {
		err = fmt.Errorf("there are %d connections with nodes already", len(p.lines))
	}
	if err != nil {
		l.end(err)
		return err
	}
	p.lines[l] = struct{}{}
	context.AfterFunc(l.ctx, func() {
		_ = l.pulse.Close()
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.lines, l)
	})
	return nil
}
