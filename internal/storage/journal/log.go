package journal

import (
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Log is the replicated log that orders the batches of all partitions. Committed entries are passed to Journal.Commit.
type Log interface {
	// Propose submits an entry without waiting. The entry may be committed once, several times or never. An error means
	// that it was definitely dropped.
	Propose(proposal []byte) error
}

// Kind is the type of a replicated log entry. The numbers are stored on disk.
type Kind byte

// Entry kinds.
const (
	KindBatch          Kind = 1 // a partition's batch; applied only with the current epoch and the next position
	KindOwner          Kind = 2 // a change of partition leader; Epoch is the epoch that ends
	KindRow            Kind = 3 // sets a cluster-wide row, or deletes it if Payload is nil
	KindBroadcast      Kind = 4 // a message to all nodes that is not stored
	KindCompareAndSwap Kind = 5 // like KindRow, but applied only if the row's value equals Before
)

// Proposal is an entry of the replicated log.
type Proposal struct {
	Kind      Kind
	Partition int32
	Epoch     int64  // incremented with each change of partition leader
	Position  int64  // position of a batch
	Node      uint64 // id of the new partition leader
	Name      string // name of a row or broadcast
	Payload   []byte // value of a row or broadcast, or the data from Batch.SetPayload

	log   []byte // a batch's entry for the partition log
	write []byte // a batch's state changes, as a Pebble batch

	Before []byte // expected value for KindCompareAndSwap; empty if the row must not exist

	Index uint64 // index in the replicated log; not encoded
}

// Fields implements codec.Fields.
func (p *Proposal) Fields(c *codec.Codec) {
	c.Byte((*byte)(&p.Kind))
	c.Int32(&p.Partition)
	c.Int64(&p.Epoch)
	c.Int64(&p.Position)
	c.Uint64(&p.Node)
	c.String(&p.Name)
	c.Bytes(&p.Payload)
	c.Bytes(&p.log)
	c.Bytes(&p.write)
	c.Bytes(&p.Before)
}

// Owner identifies the leader of a partition.
type Owner struct {
	Node  uint64 // 0 if there is no leader yet
	Epoch int64
}

// Fields implements codec.Fields.
func (o *Owner) Fields(c *codec.Codec) {
	c.Uint64(&o.Node)
	c.Int64(&o.Epoch)
}

// AppliedState identifies the last replicated log entry that was applied to the store.
type AppliedState struct {
	Index, Term uint64
	Members     []byte // the encoded Raft membership at that entry
}

// Fields implements codec.Fields.
func (m *AppliedState) Fields(c *codec.Codec) {
	c.Uint64(&m.Index)
	c.Uint64(&m.Term)
	c.Bytes(&m.Members)
}

// Encode returns the bytes to pass to Log.Propose.
func (p *Proposal) Encode() []byte {
	return codec.Append(make([]byte, 0, 64+len(p.log)+len(p.write)), p)
}
