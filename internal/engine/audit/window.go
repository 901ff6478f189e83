package audit

// windowLength is the period of the rate limits on audit entries, in milliseconds.
const windowLength = 60_000

// window counts the audit entries of the current period by key. The zero value is ready to use.
type window[K comparable] struct {
	since   int64 // start of the period in Unix milliseconds
	total   int
	byKey   map[K]int
	dropped int // entries refused in this period
}

// allow counts an entry at the time now, in Unix milliseconds, unless that would exceed a limit. At the start of a
// period it also returns the number of entries that were refused in the previous one.
func (w *window[K]) allow(key K, now int64, maxPerKey, maxTotal int) (keep bool, missed int) {
	if w.byKey == nil || max(now-w.since, w.since-now) >= windowLength { // the cluster's clock can be set back
		missed = w.dropped
		*w = window[K]{since: now, byKey: map[K]int{}}
	}
	if w.total >= maxTotal || w.byKey[key] >= maxPerKey {
		w.dropped++
		return false, missed
	}
	w.total++
	w.byKey[key]++
	return true, missed
}
