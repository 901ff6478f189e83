package journal

import (
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Log carries the batches of all partitions to all nodes, in one order. What it has made durable on a majority comes back through Commit.
type Log interface {
	// Propose returns at once. The entry comes back, perhaps more than once, or never; an error says that it surely was not taken.
	Propose(proposal []byte) error
}

// Kind says what an entry of the log is. The numbers are on disk.
type Kind byte

// The kinds of entries.
const (
	OfBatch Kind = 1 // a batch of a partition; it counts if its owner still is, and if it is the next
	OfOwner Kind = 2 // another node decides for a partition from now on; Epoch is the one that it ends
	OfRow   Kind = 3 // a row that all nodes hold alike; without a value it is removed
	OfWord  Kind = 4 // something that is said to all nodes, and kept by none
	OfSwap  Kind = 5 // as OfRow; it counts if the row still is what Before says, so that one of several who change it at once wins
)

// Proposal is an entry of the log, before and after it counts.
type Proposal struct {
	Kind      Kind
	Partition int32
	Epoch     int64  // rises with each owner of the partition
	Position  int64  // of a batch
	Node      uint64 // of an owner
	Name      string // of a row or a word
	Note      []byte // what a batch means to all nodes beside what it writes; the value of a row or a word

	log   []byte // of a batch: as the partition's log has it
	write []byte // of a batch: what it writes, in Pebble's form

	Before []byte // of a swap: the value that the row had; empty: there was none

	Index uint64 // where it stands in the log; not part of what is written
}

// Fields visits the fields.
func (p *Proposal) Fields(c *codec.Codec) {
	c.Byte((*byte)(&p.Kind))
	c.Int32(&p.Partition)
	c.Int64(&p.Epoch)
	c.Int64(&p.Position)
	c.Uint64(&p.Node)
	c.String(&p.Name)
	c.Bytes(&p.Note)
	c.Bytes(&p.log)
	c.Bytes(&p.write)
	c.Bytes(&p.Before)
}

// Owner is who decides for a partition.
type Owner struct {
	Node  uint64 // 0: nobody yet
	Epoch int64
}

// Fields visits the fields.
func (o *Owner) Fields(c *codec.Codec) {
	c.Uint64(&o.Node)
	c.Int64(&o.Epoch)
}

// Mark says how far the log has come into the store, and who carried it then.
type Mark struct {
	Index, Term uint64
	Members     []byte // as the log itself writes them
}

// Fields visits the fields.
func (m *Mark) Fields(c *codec.Codec) {
	c.Uint64(&m.Index)
	c.Uint64(&m.Term)
	c.Bytes(&m.Members)
}

// Encode is the proposal as the log carries it.
func (p *Proposal) Encode() []byte {
	return codec.Append(make([]byte, 0, 64+len(p.log)+len(p.write)), p)
}
