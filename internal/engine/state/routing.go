package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Routing says which partitions receive which work. Partition 1's copy decides where the cluster sends commands.
type Routing struct {
	// First is the lowest partition for new instances and correlation. It is 2 in a cluster that was created on a
	// database, which keeps partition 1's log small, because every node follows it.
	First           int32
	LastCorrelating int32 // highest partition for correlation keys and business ids; fixed while the cluster runs
	LastCreating    int32 // highest partition for new instances
	Partitions      int32 // highest partition for deployments, signals and replicated tables
}

// NewRouting returns the routing that spreads all work over the partitions first to last.
func NewRouting(first, last int32) Routing { return Routing{min(first, last), last, last, last} }

// Fields implements codec.Fields.
func (r *Routing) Fields(c *codec.Codec) {
	c.Int32(&r.First)
	c.Int32(&r.LastCorrelating)
	c.Int32(&r.LastCreating)
	c.Int32(&r.Partitions)
}

// CorrelationPartition returns the partition of a correlation key or business id.
func (r Routing) CorrelationPartition(key string) int32 {
	var h uint32
	for i := range len(key) {
		h = 31*h + uint32(key[i])
	}
	return r.First + int32(h%uint32(r.LastCorrelating-r.First+1))
}

// Redistributed returns the routing over total partitions to which a stopped cluster can move its correlation state.
//
// The number of correlating partitions is a multiple of the previous one, so no correlation key moves to a lower
// partition. Later messages thus have higher keys than the moved ones, and keys remain the order of publication.
func (r Routing) Redistributed(total int32) Routing {
	r.LastCreating, r.Partitions = total, total
	if count := r.LastCorrelating - r.First + 1; count < total {
		r.First, r.LastCorrelating = 2, 1+(total-1)/count*count
	}
	return r
}
