package contract

// Opt is a value that is absent, null or set. The zero Opt is absent. In requests, nullable fields distinguish null
// from absent. In responses, both are encoded as null if the field is required and omitted otherwise.
type Opt[T any] struct {
	value T
	state optState
}

type optState uint8

const (
	optAbsent optState = iota
	optNull
	optSet
)

// Some returns an Opt that is set to value.
func Some[T any](value T) Opt[T] { return Opt[T]{value: value, state: optSet} }

// NonZero returns Some(value), or an absent Opt for the zero value.
func NonZero[T comparable](value T) Opt[T] {
	var zero T
	if value == zero {
		return Opt[T]{}
	}
	return Some(value)
}

// Get returns the value and whether it is set.
func (o Opt[T]) Get() (T, bool) { return o.value, o.state == optSet }

// Or returns the value when it is set, and fallback otherwise.
func (o Opt[T]) Or(fallback T) T {
	if o.state == optSet {
		return o.value
	}
	return fallback
}

// Value returns the value, or the zero of its type when there is none.
func (o Opt[T]) Value() T { return o.value }

// IsSet reports whether o has a value.
func (o Opt[T]) IsSet() bool { return o.state == optSet }

// IsNull reports whether o is an explicit null.
func (o Opt[T]) IsNull() bool { return o.state == optNull }

// IsAbsent reports whether the field was omitted.
func (o Opt[T]) IsAbsent() bool { return o.state == optAbsent }
