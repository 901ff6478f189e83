//go:build integration

package cluster

import (
	"context"
	"errors"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// hintDropper is a transport that loses all job hints.
type hintDropper struct{ Transport }

func (d hintDropper) Call(ctx context.Context, address, method string, request []byte) ([]byte, bool, error) {
	if method == string(callJobHint) {
		return nil, true, errors.New("lost")
	}
	return d.Transport.Call(ctx, address, method, request)
}

func TestDatabaseJobWakesAPollOnAnotherNode(t *testing.T) {
	for name, configure := range map[string]func(*Options){
		"without sweeps": func(o *Options) { o.skipSweeps = true },
		"without hints": func(o *Options) {
			o.Database.Listen = func() (Transport, error) {
				inner, err := listenOnLoopback()
				return hintDropper{inner}, err
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newSinglePartition(t, configure)
			remote := f.start()
			cmd := workActivation(60_000)
			var worker sync.WaitGroup
			defer worker.Wait()
			worker.Go(func() {
				got, err := remote.Execute(t.Context(), identity.Principal{}, cmd)
				if err != nil || len(got.(*engine.Activated).Jobs) != 1 {
					t.Errorf("got %+v, %v, want a job", got, err)
				}
			})
			eventually(t, "the poll has found no job", func() bool {
				return remote.jobs.empty.marksOf(jobSource{node: remote.peers()[0]}, cmd.Queues()).areEmpty()
			})
			create(t, f.leader, "one-task")
		})
	}
}
