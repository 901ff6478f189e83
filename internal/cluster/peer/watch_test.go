package peer

import (
	"context"
	"io"
	"net"
	"runtime"
	"testing"
	"time"
)

// wire is a line whose other end the test holds, and whose watch the test plays.
func wire(t *testing.T) (*line, net.Conn) {
	near, far := net.Pipe()
	p := &pulse{Conn: near}
	l := newLine(t.Context(), p, p)
	t.Cleanup(func() { l.end(nil); _ = far.Close() })
	return l, far
}

// listen reads from a line until it ends.
func listen(l *line) {
	go func() { _, _ = io.Copy(io.Discard, l.in) }()
	for !l.pulse.reading.Load() {
		runtime.Gosched()
	}
}

func TestSilenceOfAllTicksEndsALine(t *testing.T) {
	l, far := wire(t)
	listen(l)
	for range 3 {
		for range beats {
			l.tick(time.Second)
		}
		if l.ctx.Err() != nil {
			t.Fatal("the line ended too early")
		}
		if _, err := far.Write([]byte{1}); err != nil {
			t.Fatal(err)
		}
		for !l.pulse.heard.Load() {
			runtime.Gosched()
		}
	}
	for range beats + 2 {
		l.tick(time.Second)
	}
	if l.ctx.Err() == nil {
		t.Error("the line lives, and nothing was heard")
	}
}

func TestWhoDoesNotReadWaitsForNothing(t *testing.T) {
	l, _ := wire(t)
	for range 10 * beats {
		l.tick(time.Second)
	}
	if l.ctx.Err() != nil {
		t.Errorf("the line ended: %v", context.Cause(l.ctx))
	}
}

func TestWhoHasNothingToSayBeats(t *testing.T) {
	l, far := wire(t)
	go l.write(nothing)
	got := make([]byte, headSize)
	for range 3 {
		l.tick(time.Second)
		if _, err := io.ReadFull(far, got); err != nil || kind(got[headSize-1]) != beat {
			t.Fatalf("got %v, %v", got, err)
		}
		for !l.pulse.said.Load() {
			runtime.Gosched()
		}
		l.tick(time.Second) // something was said since the last one
		if l.due.Load() {
			t.Fatal("a beat is due although something was said")
		}
	}
}

func TestWhatNobodyUsesIsGivenUp(t *testing.T) {
	l, _ := wire(t)
	used := true
	l.unused = func() bool { return !used }
	for i := range 2 {
		for range 2 * beats * int(idleTime/time.Second) {
			l.tick(time.Second)
		}
		if ended := l.ctx.Err() != nil; ended == used {
			t.Fatalf("round %d: ended %t, used %t", i, ended, used)
		}
		used = false
	}
}
