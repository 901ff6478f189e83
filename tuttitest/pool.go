package tuttitest

import (
	"context"
	"errors"
	"log/slog"
	"runtime"
	"sync"

	"github.com/tutti-io/tutti"
)

const (
	testsPerCluster = 50 // limits reuse, because deleted keys slow the store down
	idlePerSize     = 2  // pooled clusters per CPU and partition count
)

// pool holds clusters for reuse. Purging a cluster costs a tenth of opening one.
var pool = struct {
	sync.Mutex
	idle map[int][]*pooledCluster // by number of partitions
}{idle: map[int][]*pooledCluster{}}

// pooledCluster is a cluster that one test uses at a time.
type pooledCluster struct {
	*tutti.Cluster
	partitions int
	used       int
	secrets    *secretStore
}

func leaseCluster(partitions int) (*pooledCluster, error) {
	pool.Lock()
	list := pool.idle[partitions]
	if n := len(list); n > 0 {
		l := list[n-1]
		pool.idle[partitions] = list[:n-1]
		pool.Unlock()
		l.used++
		return l, nil
	}
	pool.Unlock()
	secrets := &secretStore{}
	c, err := tutti.Open(tutti.Options{
		Partitions: partitions, Logger: slog.New(slog.DiscardHandler), Version: "test", Secrets: secrets,
	})
	if err != nil {
		return nil, err
	}
	return &pooledCluster{c, partitions, 1, secrets}, nil
}

// release purges the cluster and returns it to the pool. It closes the cluster instead if the reuse limit is reached,
// the pool is full or purging fails.
func (l *pooledCluster) release(ctx context.Context) error {
	l.secrets.values.Clear()
	if l.used < testsPerCluster {
		if err := l.Reset(ctx); err != nil {
			return errors.Join(err, l.Close(ctx))
		}
		pool.Lock()
		if len(pool.idle[l.partitions]) < idlePerSize*runtime.GOMAXPROCS(0) {
			pool.idle[l.partitions] = append(pool.idle[l.partitions], l)
			pool.Unlock()
			return nil
		}
		pool.Unlock()
	}
	return l.Close(ctx)
}

// closeIdle closes all pooled clusters.
func closeIdle() {
	pool.Lock()
	idle := pool.idle
	pool.idle = map[int][]*pooledCluster{}
	pool.Unlock()
	for _, list := range idle {
		for _, l := range list {
			_ = l.Close(context.Background())
		}
	}
}
