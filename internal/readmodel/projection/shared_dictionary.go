package projection

import (
	"context"
	"database/sql"
	"fmt"
)

// In a shared database, a writer that misses a value locks the dictionary until its transaction ends, loads the entries
// of other nodes and then assigns the next number. A rollback frees that number for another value, so readers never use
// the writer's dictionary. They have their own copy, which contains only committed entries.

// dictionaryState identifies the content of a shared dictionary; see Backend. The zero value matches none.
type dictionaryState struct{ version, amendments int64 }

const selectDictionaryState = "SELECT version, amendments FROM dictionary"

// catchUp loads the changes of a shared dictionary. The caller must prevent concurrent changes from becoming visible.
func (in *interner) catchUp(ctx context.Context, query queryFunc, selectState string) error {
	var stored dictionaryState
	err := query(ctx, selectState, nil, scanInto(&stored.version, &stored.amendments))
	if err != nil || stored == in.dict.state {
		return err
	}
	if stored.amendments != in.dict.state.amendments {
		in.reset()
	}
	if err := in.loadNewEntries(ctx, query); err != nil {
		in.reset()
		return err
	}
	in.dict.state = stored
	return nil
}

// lock must precede a change of the dictionary. It reports whether it may have loaded entries, in which case the
// caller must repeat its lookup.
func (in *interner) lock() bool {
	if !in.needsLock || in.err != nil {
		return false
	}
	in.needsLock = false
	in.err = in.catchUp(in.ctx, in.db.Query, selectDictionaryState+" FOR UPDATE")
	return true
}

// announceChanges lets other nodes detect the current transaction's changes.
func (in *interner) announceChanges() {
	if in.dirty {
		in.dict.state.version++
		in.dict.state.amendments += in.amendments
		in.write("UPDATE dictionary SET version = version + 1, amendments = amendments + ?", in.amendments)
	}
}

// Refresh loads the dictionary entries that other nodes have committed. Until then, filters and permissions do not
// match the rows that use these entries. It costs one small query if nothing has changed.
func (s *Store) Refresh(ctx context.Context) error {
	if !s.IsShared() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, metadataTimeout)
	defer cancel()
	var stored dictionaryState
	err := s.metadata.QueryRowContext(ctx, selectDictionaryState).Scan(&stored.version, &stored.amendments)
	if current := s.Dictionary(); err == nil && (current == nil || current.state != stored) {
		err = s.loadCommittedEntries(ctx)
	}
	if err != nil {
		return fmt.Errorf("cannot refresh the read model's dictionary: %w", err)
	}
	return nil
}

func (s *Store) loadCommittedEntries(ctx context.Context) error {
	select {
	case s.committedLock <- struct{}{}:
		defer func() { <-s.committedLock }()
	case <-ctx.Done():
		return ctx.Err()
	}
	tx, err := s.metadata.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }()
	if err := s.committed.catchUp(ctx, queryOn(tx), selectDictionaryState); err != nil {
		return err
	}
	dict := s.committed.dict
	dict.reload = s.reloadDictionary
	s.dict.Store(&dict)
	return nil
}

// reloadDictionary returns a dictionary for which isComplete is true, or records a failure and returns nil.
func (s *Store) reloadDictionary(isComplete func(*Dictionary) bool) *Dictionary {
	if !isComplete(s.Dictionary()) {
		_ = s.Refresh(s.writeContext) // a failure leaves the dictionary incomplete
	}
	if dict := s.Dictionary(); isComplete(dict) {
		return dict
	}
	s.unresolved.Add(1)
	return nil
}

// Unresolved counts the numbers that resolved to zero values because their dictionary entries could not be loaded. The
// result of a read must be discarded if the count has changed meanwhile.
func (s *Store) Unresolved() int64 { return s.unresolved.Load() }
