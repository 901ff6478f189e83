package datadir

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/storage/document"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// Report is the result of checking a data directory.
type Report struct {
	Partitions int32
	Running    int64 // active process instances
	Ended      int64 // finished process instances in the read model
	Documents  int
	// Warnings are problems that do not prevent the server from starting.
	Warnings []error
}

// Check verifies a stopped server's data directory without changing it. It detects corrupt data, gaps in the log, and
// process instances on which the journal and the read model disagree. The error includes the warnings.
func Check(ctx context.Context, dir string) (Report, error) {
	lock, err := lockExisting(dir)
	if err != nil {
		return Report{}, err
	}
	defer lock.Close()
	found, err := inspect(ctx, dir)
	return found, errors.Join(append([]error{err}, found.Warnings...)...)
}

// inspect checks a directory that the caller has locked. The error joins all problems that would prevent a start.
func inspect(ctx context.Context, dir string) (found Report, err error) {
	documents, documentErr := document.Verify(ctx, filepath.Join(dir, "documents"))
	found.Documents = documents
	if documentErr != nil {
		found.Warnings = append(found.Warnings, documentErr)
	}
	readModel, readModelErr := projection.Inspect(ctx, dir)
	if ctx.Err() != nil {
		return found, ctx.Err()
	}
	j, err := journal.OpenReadOnly(filepath.Join(dir, "journal"))
	if err != nil {
		return found, errors.Join(err, readModelErr)
	}
	defer func() { err = errors.Join(err, j.Close()) }()
	id, format, err := j.ReadIdentity()
	if err == nil {
		err = journal.CheckFormat(format)
	}
	if err != nil {
		return found, errors.Join(fmt.Errorf("cannot use the journal: %w", err), readModelErr)
	}
	found.Partitions = id.Partitions
	if readModel != nil && readModel.Cluster != id.Cluster && readModel.Cluster != id.PreviousCluster {
		readModelErr = projection.ErrForeign
		readModel = nil
	}
	errs := []error{readModelErr}
	for n := int32(1); n <= id.Partitions && ctx.Err() == nil; n++ {
		running, err := checkPartition(j, n, readModel)
		found.Running += running
		switch {
		case errors.Is(err, errOutOfSync):
			found.Warnings = append(found.Warnings, fmt.Errorf("partition %d: %w", n, err))
		case err != nil:
			errs = append(errs, fmt.Errorf("partition %d: %w", n, err))
		}
	}
	if readModel != nil {
		found.Ended = readModel.Ended
	}
	return found, errors.Join(append(errs, ctx.Err(), j.Err())...)
}

// errOutOfSync marks a problem as a warning: the server repairs or tolerates it at startup.
var errOutOfSync = errors.New("the journal and the read model are out of sync")

// checkPartition reads a partition's state and log and compares them with the read model, if there is one.
func checkPartition(j *journal.Journal, n int32, readModel *projection.Summary) (running int64, err error) {
	var statePosition int64
	instances := map[int64]struct{}{}
	err = j.View(n, func(tx *state.Tx) {
		statePosition = tx.Meta().Position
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
			return fmt.Errorf("gap in the log: position %d follows position %d", e.Position, last)
		}
		if last = e.Position; readModel != nil && last > readModel.Positions[n] {
			if last != readModel.Positions[n]+1 {
				return fmt.Errorf("%w: the read model is at position %d, but the log starts at %d; the read model will be "+
					"rebuilt at the next start", errOutOfSync, readModel.Positions[n], last)
			}
			readModel.Apply(e.Records)
			readModel.Positions[n] = last
		}
		return nil
	})
	switch {
	case err != nil:
		return running, err
	case last != 0 && last != statePosition:
		return running, fmt.Errorf("the log ends at position %d, but the state is at position %d", last, statePosition)
	case readModel == nil:
		return running, nil
	case readModel.Positions[n] > statePosition:
		return running, fmt.Errorf("the journal is older than the read model: their positions are %d and %d",
			statePosition, readModel.Positions[n])
	case readModel.Positions[n] < statePosition:
		return running, fmt.Errorf("%w: the read model is at position %d of %d, and the log has been trimmed; the read "+
			"model will be rebuilt at the next start", errOutOfSync, readModel.Positions[n], statePosition)
	}
	return running, compareInstances(n, instances, readModel.Running)
}

// keyBits is the width of a key's counter. The higher bits hold the partition id.
const keyBits = 51

func compareInstances(n int32, instances, readModel map[int64]struct{}) error {
	var unseen, gone int
	for key := range instances {
		if _, ok := readModel[key]; !ok {
			unseen++
		}
	}
	for key := range readModel {
		if _, ok := instances[key]; !ok && int32(key>>keyBits) == n {
			gone++
		}
	}
	if unseen+gone == 0 {
		return nil
	}
	return fmt.Errorf("%w: %d active process instances are missing from the read model, and %d are wrongly listed as "+
		"active; start once with --reindex", errOutOfSync, unseen, gone)
}
