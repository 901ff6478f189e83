package journal

import (
	"errors"
	"fmt"
	"sync"

	"github.com/klauspost/compress/zstd"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// The data of a Row is one byte with the storage format, followed by a zstd frame that holds the rowContent.

// rowContent is the list of a row's batches.
type rowContent []loggedBatch

// loggedBatch is a batch as the database stores it.
type loggedBatch struct {
	entry  []byte // time and records, as in the local log
	writes []byte // state changes, as a Pebble batch
}

// Fields implements codec.Fields.
func (r *rowContent) Fields(c *codec.Codec) {
	codec.Slice(c, (*[]loggedBatch)(r), func(c *codec.Codec, b *loggedBatch) {
		c.Bytes(&b.entry)
		c.Bytes(&b.writes)
	})
}

// The constructors of zstd fail only for invalid options.
var (
	compressor = sync.OnceValue(func() *zstd.Encoder {
		e, _ := zstd.NewWriter(nil,
			zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(1<<20))
		return e
	})
	decompressor = sync.OnceValue(func() *zstd.Decoder {
		d, _ := zstd.NewReader(nil, zstd.WithDecoderMaxMemory(2<<30))
		return d
	})
)

// newRow returns the row that follows previous.
func newRow(partition int32, previous RowID, writer uint64, batches rowContent) Row {
	size := 0
	for _, b := range batches {
		size += len(b.entry) + len(b.writes) + 16
	}
	content := codec.Append(make([]byte, 0, size), &batches)
	return Row{
		RowID:     RowID{First: previous.Last + 1, Last: previous.Last + int64(len(batches)), Writer: writer},
		Partition: partition,
		Previous:  previous,
		Data:      compressor().EncodeAll(content, append(make([]byte, 0, size/2), Format)),
	}
}

// eachBatch calls visit for the row's batches after a position. It returns ErrLogGap if the next batch is missing.
func (r *Row) eachBatch(after int64, visit func(position int64, b loggedBatch) error) error {
	if r.Last <= after {
		return nil
	}
	if r.First > after+1 || len(r.Data) == 0 {
		return fmt.Errorf("%w: partition %d, position %d", ErrLogGap, r.Partition, after+1)
	}
	batches, err := r.decode()
	if err != nil {
		return fmt.Errorf("cannot read row %d of the log of partition %d: %w", r.First, r.Partition, err)
	}
	for position := after + 1; position <= r.Last; position++ {
		if err := visit(position, batches[position-r.First]); err != nil {
			return err
		}
	}
	return nil
}

// ErrLogGap is wrapped by errors about a batch that was trimmed from the log in the database.
var ErrLogGap = errors.New("the log no longer has the batch")

func (r *Row) decode() (batches rowContent, err error) {
	if err := CheckFormat(int(r.Data[0])); err != nil {
		return nil, err
	}
	content, err := decompressor().DecodeAll(r.Data[1:], nil)
	if err == nil {
		err = codec.Decode(content, &batches)
	}
	if want := r.Last - r.First + 1; err == nil && int64(len(batches)) != want {
		err = fmt.Errorf("expected %d batches, found %d", want, len(batches))
	}
	return batches, err
}

// Entries returns the records of the row's batches after a position, or ErrLogGap if the next batch is missing.
func (r *Row) Entries(after int64) (entries []Entry, err error) {
	err = r.eachBatch(after, func(position int64, b loggedBatch) error {
		e, err := decodeEntry(r.Partition, position, b.entry)
		e.Writer = r.Writer
		entries = append(entries, e)
		return err
	})
	return entries, err
}
