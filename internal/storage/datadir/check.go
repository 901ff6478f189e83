package datadir

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// Found is what a data folder has.
type Found struct {
	Partitions int32
	Running    int64 // process instances
	Ended      int64 // process instances that searches still find
	Documents  int
	// Doubts are what is wrong and keeps no server from starting on the folder.
	Doubts []error
}

// Check reads everything in the data folder of a server that is stopped, and changes nothing. It finds what cannot be read as it was written,
// gaps in the log, and process instances of which the journal and the read model say different things.
func Check(ctx context.Context, dir string) (Found, error) {
	if _, err := os.Stat(filepath.Join(dir, "journal")); err != nil {
		return Found{}, fmt.Errorf("%s is no data folder, or has lost its journal: %w", dir, err)
	}
	lock, err := Take(dir)
	if err != nil {
		return Found{}, err
	}
	defer lock.Close()
	found, err := look(ctx, dir)
	return found, errors.Join(append([]error{err}, found.Doubts...)...)
}

// look checks a folder that is this process's already. What is wrong in different parts is told together. The error tells only what a start would
// refuse.
func look(ctx context.Context, dir string) (found Found, err error) {
	documents, lost := document.Look(ctx, filepath.Join(dir, "documents"))
	found.Documents = documents
	if lost != nil {
		found.Doubts = append(found.Doubts, lost)
	}
	seen, unread := projection.Look(ctx, dir)
	if ctx.Err() != nil {
		return found, ctx.Err()
	}
	j, err := journal.Look(filepath.Join(dir, "journal"))
	if err != nil {
		return found, errors.Join(err, unread)
	}
	defer func() { err = errors.Join(err, j.Close()) }()
	id, form, err := j.Whose()
	if err == nil {
		err = journal.Readable(form)
	}
	if err != nil {
		return found, errors.Join(fmt.Errorf("the journal cannot be used: %w", err), unread)
	}
	found.Partitions = id.Partitions
	if seen != nil && seen.Cluster != id.Cluster && seen.Cluster != id.Formerly {
		unread = projection.ErrForeign
		seen = nil
	}
	_, alone := os.Stat(filepath.Join(dir, nodeFile))
	wrong := []error{unread}
	for n := int32(1); n <= id.Partitions && ctx.Err() == nil; n++ {
		running, err := partition(j, n, seen, alone == nil)
		found.Running += running
		switch {
		case errors.Is(err, errDoubt):
			found.Doubts = append(found.Doubts, fmt.Errorf("partition %d: %w", n, err))
		case err != nil:
			wrong = append(wrong, fmt.Errorf("partition %d: %w", n, err))
		}
	}
	if seen != nil {
		found.Ended = seen.Ended
	}
	return found, errors.Join(append(wrong, ctx.Err(), j.Err())...)
}

// errDoubt is wrapped by what a start mends, or goes on with.
var errDoubt = errors.New("journal and read model say different things")

// nodeFile lies in the data folder of a node of several.
const nodeFile = "node"

// partition reads all that a partition knows and its log, and compares both with what searches have seen, if that is known. A node of several that was
// killed has a journal that is some batches old: the log that the nodes share gives them again.
func partition(j *journal.Journal, n int32, seen *projection.Seen, several bool) (running int64, err error) {
	var done int64
	instances := map[int64]struct{}{}
	err = j.View(n, func(tx *state.Tx) {
		done = tx.Meta().Position
		tx.Inspect(func(e state.Entry) {
			if p, ok := e.Value.(*state.Process); ok {
				instances[p.Key] = struct{}{}
			}
		})
	})
	running = int64(len(instances))
	if err != nil {
		return running, err
	}
	last := int64(0)
	err = j.Read(n, 0, func(e journal.Entry) error {
		if last != 0 && e.Position != last+1 {
			return fmt.Errorf("the log has batch %d behind batch %d", e.Position, last)
		}
		if last = e.Position; seen != nil && last > seen.Positions[n] {
			if last != seen.Positions[n]+1 {
				return fmt.Errorf("%w: the read model has seen %d batches, and the log begins with batch %d; it will be built again at the next start", errDoubt, seen.Positions[n], last)
			}
			seen.See(e.Records)
			seen.Positions[n] = last
		}
		return nil
	})
	switch {
	case err != nil:
		return running, err
	case last != 0 && last != done:
		return running, fmt.Errorf("the log ends with batch %d, and the state is that of batch %d", last, done)
	case seen == nil, several && seen.Positions[n] > done:
		return running, nil
	case seen.Positions[n] > done:
		return running, fmt.Errorf("the journal is older than the read model: it has done %d batches, and the read model has seen %d", done, seen.Positions[n])
	case seen.Positions[n] < done:
		return running, fmt.Errorf("%w: the read model has seen %d of %d batches, and the log has forgotten the others; it will be built again at the next start", errDoubt, seen.Positions[n], done)
	}
	return running, compare(n, instances, seen.Running)
}

// keyBits is how many bits of a key count; the bits above are the partition.
const keyBits = 51

func compare(n int32, instances, seen map[int64]struct{}) error {
	var unseen, gone int
	for key := range instances {
		if _, ok := seen[key]; !ok {
			unseen++
		}
	}
	for key := range seen {
		if _, ok := instances[key]; !ok && int32(key>>keyBits) == n {
			gone++
		}
	}
	if unseen+gone == 0 {
		return nil
	}
	return fmt.Errorf("%w: %d process instances run that searches do not show, and %d are shown that do not run; start once with --reindex", errDoubt, unseen, gone)
}
