package journal

import (
	"encoding/binary"
	"errors"
	"math/rand/v2"

	"github.com/cockroachdb/pebble/v2"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// streamKey returns the key of a consumer's cursor, or of the partition's Writers if consumer is empty.
func streamKey(partition int32, consumer string) []byte {
	return append(binary.BigEndian.AppendUint16([]byte{0xff, 0xfb}, uint16(partition)), consumer...)
}

// Cursor returns the last position that a consumer of the log has processed.
func (j *Journal) Cursor(consumer string, partition int32) (position int64, found bool, err error) {
	v, err := j.get(streamKey(partition, consumer))
	if err != nil || v == nil {
		return 0, false, err
	}
	if len(v) != 8 {
		return 0, false, j.readError("the cursor of "+consumer, codec.ErrCorrupt)
	}
	return int64(binary.BigEndian.Uint64(v)), true, nil
}

// SetCursor stores a consumer's position durably.
func (j *Journal) SetCursor(consumer string, partition int32, position int64) error {
	b := j.db.NewBatch() // unlike DB.Set, SyncWait reports a failed sync without a panic
	err := b.Set(streamKey(partition, consumer), binary.BigEndian.AppendUint64(nil, uint64(position)), nil)
	if err == nil {
		err = j.db.ApplyNoSyncWait(b, pebble.Sync)
	}
	if err == nil {
		err = b.SyncWait()
	}
	return errors.Join(err, b.Close())
}

// LogExtent describes a suffix of a partition's log. It is zero if the suffix is empty.
type LogExtent struct {
	First     int64 // position of the oldest entry
	FirstTime int64 // its Entry.Time
	Bytes     int64
}

// Extent adds up the sizes of entries until it reaches one of these limits, and estimates the size on disk of the rest.
const (
	maxMeasuredEntries = 4096
	maxMeasuredBytes   = 8 << 20
)

// Extent measures a partition's log from a position on.
func (j *Journal) Extent(partition int32, from int64) (e LogExtent, err error) {
	end := logKey(partition+1, 0)
	it, err := j.db.NewIter(&pebble.IterOptions{LowerBound: logKey(partition, from), UpperBound: end})
	if err != nil {
		return e, j.readError("the log", err)
	}
	if it.First() && len(it.Value()) >= 8 {
		e.First, e.FirstTime = int64(binary.BigEndian.Uint64(it.Key()[4:])), int64(binary.BigEndian.Uint64(it.Value()))
	}
	for n := 0; it.Valid() && n < maxMeasuredEntries && e.Bytes < maxMeasuredBytes; n++ {
		e.Bytes += int64(len(it.Value()))
		it.Next()
	}
	if it.Valid() {
		var rest uint64
		rest, err = j.db.EstimateDiskUsage(it.Key(), end)
		e.Bytes += int64(rest)
	}
	return e, errors.Join(err, it.Close())
}

// Writers maps the positions of a partition's log to Entry.Writer.
type Writers []writerRange

type writerRange struct {
	first int64
	id    uint64
}

// Fields implements codec.Fields.
func (w *Writers) Fields(c *codec.Codec) {
	codec.Slice(c, (*[]writerRange)(w), func(c *codec.Codec, r *writerRange) {
		c.Int64(&r.first)
		c.Uint64(&r.id)
	})
}

// At returns the writer of a position, or 0 if it is unknown.
func (w Writers) At(position int64) uint64 {
	for i := len(w) - 1; i >= 0; i-- {
		if w[i].first <= position {
			return w[i].id
		}
	}
	return 0
}

// RotateWriter assigns a random writer id to the positions after head, and returns the writers of the remaining log.
// Old entries keep their id, and new ones cannot be mistaken for those of another copy of the data directory.
func (j *Journal) RotateWriter(partition int32, head int64) (w Writers, err error) {
	key := streamKey(partition, "")
	stored, getErr := j.get(key)
	first, err := j.First(partition)
	if err := errors.Join(getErr, err, codec.Decode(stored, &w)); err != nil {
		return nil, err
	}
	if len(w) > 0 && w[len(w)-1].first > head { // the previous writer wrote nothing
		w = w[:len(w)-1]
	}
	w = append(w, writerRange{head + 1, rand.Uint64()})
	for len(w) > 1 && (first == 0 || w[1].first <= first) {
		w = w[1:]
	}
	return w, j.setDurable(key, codec.Encode(&w))
}
