package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Backlog exists while a group of message subscriptions receives its buffered messages in order. The deliveries that
// wait for their turn are deferred steps under the backlog's key.
type Backlog struct {
	Awaited    int32  // replies that the partitions of the messages have yet to send
	Resumption []byte // encoded step that continues a resumption after the last reply; nil if none waits
}

// Fields implements codec.Fields.
func (b *Backlog) Fields(c *codec.Codec) {
	c.Int32(&b.Awaited)
	c.Bytes(&b.Resumption)
}

// Backlog returns a backlog, or nil.
func (ss *Subscriptions) Backlog(key int64) *Backlog {
	b := new(Backlog)
	if !ss.tx.get(appendKey(ss.tx.prefix(tableBacklog), key), b) {
		return nil
	}
	return b
}

// PutBacklog writes a backlog.
func (ss *Subscriptions) PutBacklog(key int64, b *Backlog) {
	ss.tx.put(appendKey(ss.tx.prefix(tableBacklog), key), b)
}

// DeleteBacklog removes a backlog.
func (ss *Subscriptions) DeleteBacklog(key int64) {
	ss.tx.delete(appendKey(ss.tx.prefix(tableBacklog), key))
}
