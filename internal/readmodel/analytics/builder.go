package analytics

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// numbering assigns consecutive numbers to distinct values.
type numbering[T comparable] struct {
	values  []T
	numbers map[T]int
}

func (n *numbering[T]) number(value T) int {
	number, ok := n.numbers[value]
	if !ok {
		if n.numbers == nil {
			n.numbers = map[T]int{}
		}
		number = len(n.values)
		n.values, n.numbers[value] = append(n.values, value), number
	}
	return number
}

// Builder creates a Rollup.
type Builder struct {
	instances      map[int64]*Instance
	paths          numbering[string]
	labels         numbering[Label]
	distinctValues map[string]int // by variable name

	path    Path // reused, as are the next two
	encoded []byte
	encoder codec.Reusable
}

// NewBuilder starts a rollup of the given instances, of which only the keys, times and states are set. It copies the
// rest from old where possible, and returns the keys for which the caller must add the executions and facts.
func NewBuilder(instances []Instance, old *Rollup) (b *Builder, missing []int64, err error) {
	b = &Builder{instances: make(map[int64]*Instance, len(instances)), distinctValues: map[string]int{}}
	b.paths.number("") // the path of an instance without executions
	for n := range instances {
		b.instances[instances[n].Key] = &instances[n]
	}
	for _, name := range old.droppedVariables {
		b.distinctValues[name] = maxDistinctValues + 1
	}
	isCopied := map[int64]bool{}
	err = old.each(func(stored *Instance) error {
		if i := b.instances[stored.Key]; i != nil {
			isCopied[i.Key] = true
			i.path, i.durations = b.pathNumber(old.paths[stored.path]), slices.Clone(stored.durations)
			for _, f := range stored.Facts {
				b.AddFact(i.Key, old.labels[f.Label], f.Values[:]...)
			}
		}
		return nil
	})
	for _, i := range instances {
		if !isCopied[i.Key] {
			missing = append(missing, i.Key)
		}
	}
	return b, missing, err
}

func (b *Builder) pathNumber(encoded []byte) int {
	if number, ok := b.paths.numbers[string(encoded)]; ok { // this lookup does not allocate
		return number
	}
	return b.paths.number(string(encoded))
}

// SetExecutions records all element instances of an instance. It reorders them.
func (b *Builder) SetExecutions(key int64, executions []Execution) {
	i := b.instances[key]
	i.durations = b.path.set(executions)
	b.encoded = b.encoder.Append(b.encoded[:0], &b.path)
	i.path = b.pathNumber(b.encoded)
}

// AddFact adds a fact to an instance.
func (b *Builder) AddFact(key int64, label Label, values ...int64) {
	if b.isDropped(label) {
		return
	}
	known := len(b.labels.values)
	f := Fact{Label: b.labels.number(label)}
	if f.Label == known && label.Kind == VariableFact {
		b.distinctValues[label.ID]++
	}
	copy(f.Values[:], values)
	i := b.instances[key]
	i.Facts = append(i.Facts, f)
}

func (b *Builder) isDropped(l Label) bool {
	return l.Kind == VariableFact && b.distinctValues[l.ID] > maxDistinctValues
}

// Build returns the rollup. The builder cannot be used afterwards.
func (b *Builder) Build() *Rollup {
	r := &Rollup{FirstStart: math.MaxInt64}
	for _, p := range b.paths.values {
		r.paths = append(r.paths, []byte(p))
	}
	for _, name := range slices.Sorted(maps.Keys(b.distinctValues)) {
		if b.distinctValues[name] > maxDistinctValues {
			r.droppedVariables = append(r.droppedVariables, name)
		}
	}
	renumbered := make([]int, len(b.labels.values))
	for n, l := range b.labels.values {
		if renumbered[n] = Unknown; !b.isDropped(l) {
			renumbered[n] = len(r.labels)
			r.labels = append(r.labels, l)
		}
	}
	previous, byKey := new(Instance), func(a, b *Instance) int { return cmp.Compare(a.Key, b.Key) }
	for _, i := range slices.SortedFunc(maps.Values(b.instances), byKey) {
		kept := i.Facts[:0]
		for _, f := range i.Facts {
			if f.Label = renumbered[f.Label]; f.Label != Unknown {
				kept = append(kept, f)
			}
		}
		i.Facts = kept
		r.appendInstance(i, previous)
		r.FirstStart, r.LastEnd = min(r.FirstStart, i.StartedAt, i.EndedAt), max(r.LastEnd, i.StartedAt, i.EndedAt)
		previous = i
	}
	return r
}
