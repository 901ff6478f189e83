package analytics

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// FactKind is the type of a Fact.
type FactKind = byte

// The kinds of facts, with the fields of Label and Fact that they use. The numbers are stored.
const (
	VariableFact   FactKind = iota // ID is the name, Value is JSON
	TaskFact                       // ID is the element; Values are the unassigned time, assigned time and 1 if overdue
	GroupFact                      // ID is a candidate group of the preceding TaskFact
	AssigneeFact                   // ID is the assignee of the preceding TaskFact
	IncidentFact                   // ID is the element, Value the error type; Values[0] is the time to resolve
	EvaluationFact                 // ID is the decision, Value its name
	RuleFact                       // ID is the decision, Value the rule's ID, Index its position or 0 for no match
	factKindCount
)

// valueCounts holds the number of Fact.Values that each kind uses.
var valueCounts = [factKindCount]int{TaskFact: 3, IncidentFact: 1}

// Unknown marks a value of a Fact that does not apply or was not recorded.
const Unknown = -1

// Label is the part of a Fact that many instances share.
type Label struct {
	Kind      FactKind
	ID, Value string
	Index     int32
}

// Fact is one property or event of an instance.
type Fact struct {
	Label  int // an index into the rollup's labels
	Values [3]int64
}

// Instance is the summary of a finished process instance.
type Instance struct {
	Key, StartedAt, EndedAt int64
	IsCanceled              bool
	Facts                   []Fact

	path int // an index into the rollup's paths
	// durations has one value per execution, in the order of the path's steps. The value of a terminated execution is
	// the bitwise complement of its duration, and so is negative.
	durations []int64
}

// Duration returns the time from start to end. It is 0 if the clock was set back in between.
func (i *Instance) Duration() int64 { return max(0, i.EndedAt-i.StartedAt) }

// Rollup holds the summaries of instances. It contains no interned numbers, so it is valid in any database.
type Rollup struct {
	FirstStart, LastEnd int64

	paths            [][]byte // encoded, so that a reader decodes each path once for all rollups
	labels           []Label
	droppedVariables []string // the names that had more than maxDistinctValues
	instances        []byte   // see appendInstance
}

// Fields implements codec.Fields.
func (r *Rollup) Fields(c *codec.Codec) {
	c.Int64(&r.FirstStart)
	c.Int64(&r.LastEnd)
	codec.Slice(c, &r.paths, (*codec.Codec).Bytes)
	codec.Slice(c, &r.labels, func(c *codec.Codec, l *Label) {
		c.Byte(&l.Kind)
		c.String(&l.ID)
		c.String(&l.Value)
		c.Int32(&l.Index)
		if l.Kind >= factKindCount {
			c.Fail("unknown kind of fact")
		}
	})
	c.Strings(&r.droppedVariables)
	c.Bytes(&r.instances)
}

// Decode decodes a stored rollup, which then refers to data.
func Decode(data []byte) (*Rollup, error) {
	r := new(Rollup)
	return r, new(codec.Reusable).DecodeBorrowed(data, r)
}

// IsEmpty reports whether the rollup has no instances.
func (r *Rollup) IsEmpty() bool { return len(r.instances) == 0 }

// appendInstance encodes an instance as varints. The key and start time are relative to the previous instance.
func (r *Rollup) appendInstance(i, previous *Instance) {
	put := func(values ...int64) {
		for _, v := range values {
			r.instances = binary.AppendVarint(r.instances, v)
		}
	}
	pathAndState := int64(i.path) << 1
	if i.IsCanceled {
		pathAndState |= 1
	}
	put(i.Key-previous.Key, i.StartedAt-previous.StartedAt, i.EndedAt-i.StartedAt, pathAndState, int64(len(i.durations)))
	put(i.durations...)
	put(int64(len(i.Facts)))
	for _, f := range i.Facts {
		put(int64(f.Label))
		put(f.Values[:valueCounts[r.labels[f.Label].Kind]]...)
	}
}

var errCorrupt = fmt.Errorf("analytics rollup: %w", codec.ErrCorrupt)

// each calls visit for the instances in key order. The argument is reused.
func (r *Rollup) each(visit func(*Instance) error) error {
	var i Instance
	for in := (varints{data: r.instances}); in.offset < len(in.data); {
		i.Key += in.next()
		i.StartedAt += in.next()
		i.EndedAt = i.StartedAt + in.next()
		pathAndState := in.below(2 * len(r.paths))
		i.path, i.IsCanceled = pathAndState>>1, pathAndState&1 == 1
		i.durations = resize(i.durations, in.below(len(in.data)))
		for n := range i.durations {
			i.durations[n] = in.next()
		}
		i.Facts = resize(i.Facts, in.below(len(in.data)))
		for n := range i.Facts {
			f := &i.Facts[n]
			if f.Label = in.below(len(r.labels)); in.isCorrupt {
				break
			}
			for v := range valueCounts[r.labels[f.Label].Kind] {
				f.Values[v] = in.next()
			}
		}
		if in.isCorrupt {
			return errCorrupt
		}
		if err := visit(&i); err != nil {
			return err
		}
	}
	return nil
}

func resize[T any](s []T, length int) []T { return slices.Grow(s[:0], length)[:length] }

// varints reads a sequence of signed varints. It is faster than binary.Varint, which matters in a report's inner loop.
type varints struct {
	data      []byte
	offset    int
	isCorrupt bool
}

func (v *varints) next() int64 {
	var u uint64
	for n, b := range v.data[v.offset:] {
		if u |= uint64(b&0x7f) << (7 * n & 63); b < 0x80 {
			v.offset += n + 1
			return int64(u>>1) ^ -int64(u&1)
		}
	}
	v.isCorrupt = true
	return 0
}

// below reads an index or length that must be less than limit.
func (v *varints) below(limit int) int {
	if n := v.next(); uint64(n) < uint64(limit) {
		return int(n)
	}
	v.isCorrupt = true
	return 0
}
