package projection

import "slices"

// ChangeSet carries a part of the change feed from one node to another.
type ChangeSet struct {
	Changes []Change
	UpTo    Positions // the positions of the exporting node's partitions
	IsLost  bool      // the changes are unknown or too many, so consumers must reload their data
}

// maxExportedChanges bounds a ChangeSet.
const maxExportedChanges = 1 << 13

// AddWatcher registers a consumer of the change feed until remove is called.
func (s *Store) AddWatcher() (remove func()) {
	s.watchers.Add(1)
	return func() { s.watchers.Add(-1) }
}

// IsWatched reports whether the change feed has a consumer, and therefore needs the changes of other nodes.
func (s *Store) IsWatched() bool { return s.watchers.Load() > 0 }

// ExportChanges returns the changes of the acquired partitions after the given positions.
func (s *Store) ExportChanges(after Positions) ChangeSet {
	acquired := s.Positions()
	isNew := func(positions Positions) bool {
		for partition := range acquired {
			if positions[partition] > after[partition] {
				return true
			}
		}
		return false
	}
	f := &s.writer.changeFeed
	f.mu.Lock()
	defer f.mu.Unlock()
	set := ChangeSet{UpTo: Positions{}, IsLost: isNew(f.evicted)}
	for partition := range acquired {
		set.UpTo[partition] = f.reached[partition]
	}
	for _, t := range f.transactions {
		if !isNew(t.reached) {
			continue
		}
		if set.IsLost || int64(len(set.Changes))+t.end-t.begin > maxExportedChanges {
			return ChangeSet{UpTo: set.UpTo, IsLost: true}
		}
		for i := t.begin; i < t.end; i++ {
			set.Changes = append(set.Changes, f.ring[i%ChangeFeedCapacity])
		}
	}
	return set
}

// ImportChanges adds another node's changes to the feed and wakes its consumers. It ignores a set that contains nothing
// new. It reads the database if a change belongs to a process that is missing in the dictionary.
func (s *Store) ImportChanges(set ChangeSet) {
	f := &s.writer.changeFeed
	f.mu.Lock()
	isNew := isAhead(set.UpTo, f.reached)
	f.mu.Unlock()
	if !isNew {
		return
	}
	canAuthorize := func(dict *Dictionary) bool {
		return !slices.ContainsFunc(set.Changes, func(c Change) bool { return int(c.Process) > dict.ProcessCount() })
	}
	if set.IsLost || s.reloadDictionary(canAuthorize) == nil {
		f.skipTo(set.UpTo)
	} else {
		f.publish(set.Changes, set.UpTo)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.notifyChanged()
}

// skipTo records that the changes up to the positions are missing, unless the feed has already reached them.
func (f *changeFeed) skipTo(positions Positions) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for partition, position := range positions {
		if position > f.reached[partition] {
			f.evicted[partition], f.reached[partition] = position, position
		}
	}
}
