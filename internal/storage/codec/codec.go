// Package codec is the internal binary encoding of state values, journal entries and inter-partition messages.
//
// A type lists its fields once, in a method that is used for both encoding and decoding:
//
//	func (p *Point) Fields(c *codec.Codec) { c.Int64(&p.X); c.Int64(&p.Y) }
//
// "Visiting" a field encodes or decodes it, depending on the Codec's mode. There is no reflection and no stored schema.
//
// Invariants:
//   - New fields must be appended. Fields that older data lacks keep their zero values.
//   - An inner struct is visited with Nested or Slice. Both add a length prefix, so that it can gain fields too.
//   - Decoding never panics, and its allocations are bounded by the input length. Corrupt data results in an error.
//   - Encoding is deterministic.
package codec

import (
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
)

// ErrCorrupt is wrapped by all errors from Decode.
var ErrCorrupt = errors.New("stored value is corrupt")

// Fields is implemented by types that can be encoded and decoded.
type Fields interface{ Fields(*Codec) }

// Codec encodes or decodes the fields of one value.
type Codec struct {
	buf     []byte
	reading bool
	borrows bool // see DecodeBorrowed
	off     int
	err     error
	rewrite func(nested []byte) []byte // see EncodeRewritten
}

// Append appends the encoding of v to dst and returns the extended slice.
func Append(dst []byte, v Fields) []byte { return new(Reusable).Append(dst, v) }

// Reusable encodes and decodes values one after another, without allocating a Codec for each.
type Reusable struct{ codec Codec }

// Append is like the function Append.
func (r *Reusable) Append(dst []byte, v Fields) []byte {
	r.codec = Codec{buf: dst}
	v.Fields(&r.codec)
	return r.codec.buf
}

// Encode returns the encoding of v.
func Encode(v Fields) []byte { return Append(make([]byte, 0, 128), v) }

// EncodeRewritten is like Encode, but passes the bytes of each nested value through rewrite. Tests use it to produce
// the encodings of older and newer versions.
func EncodeRewritten(v Fields, rewrite func(nested []byte) []byte) []byte {
	c := Codec{rewrite: rewrite}
	v.Fields(&c)
	return c.buf
}

// Decode decodes data into v. v does not retain references to data.
func Decode(data []byte, v Fields) error { return new(Reusable).Decode(data, v) }

// Decode is like the function Decode.
func (r *Reusable) Decode(data []byte, v Fields) error { return r.decode(data, v, false) }

// DecodeBorrowed is like Decode, but byte slices in v may point into data.
func (r *Reusable) DecodeBorrowed(data []byte, v Fields) error { return r.decode(data, v, true) }

func (r *Reusable) decode(data []byte, v Fields, borrows bool) error {
	c := &r.codec
	*c = Codec{buf: data, reading: true, borrows: borrows}
	v.Fields(c)
	if c.err != nil {
		return fmt.Errorf("%w: %v at byte %d of %d", ErrCorrupt, c.err, c.off, len(data))
	}
	return nil
}

// Reading reports whether c is decoding.
func (c *Codec) Reading() bool { return c.reading }

// Fail makes Decode return an error. Fields methods call it when they decode an invalid value.
func (c *Codec) Fail(reason string) {
	if c.err == nil {
		c.err = errors.New(reason)
	}
}

// done reports whether decoding has failed or reached the end of the value.
func (c *Codec) done() bool { return c.err != nil || c.off >= len(c.buf) }

func (c *Codec) uvarint() uint64 {
	v, n := binary.Uvarint(c.buf[c.off:])
	if n <= 0 {
		c.Fail("number is truncated or too long")
		return 0
	}
	c.off += n
	return v
}

// Uint64 visits a uint64, encoded as a varint.
func (c *Codec) Uint64(v *uint64) {
	if !c.reading {
		c.buf = binary.AppendUvarint(c.buf, *v)
	} else if !c.done() {
		*v = c.uvarint()
	}
}

// Int64 visits an int64, encoded as a zigzag varint.
func (c *Codec) Int64(v *int64) {
	if !c.reading {
		c.buf = binary.AppendVarint(c.buf, *v)
	} else if !c.done() {
		u := c.uvarint()
		*v = int64(u>>1) ^ -int64(u&1)
	}
}

// Int32 visits an int32.
func (c *Codec) Int32(v *int32) {
	w := int64(*v)
	c.Int64(&w)
	if c.reading {
		if w != int64(int32(w)) {
			c.Fail("number does not fit in 32 bits")
			return
		}
		*v = int32(w)
	}
}

// Int visits an int.
func (c *Codec) Int(v *int) {
	w := int64(*v)
	c.Int64(&w)
	if c.reading {
		*v = int(w)
	}
}

// Byte visits one byte.
func (c *Codec) Byte(v *byte) {
	if !c.reading {
		c.buf = append(c.buf, *v)
	} else if !c.done() {
		*v = c.buf[c.off]
		c.off++
	}
}

// Bool visits a bool.
func (c *Codec) Bool(v *bool) {
	var b byte
	if *v {
		b = 1
	}
	c.Byte(&b)
	if c.reading {
		*v = b != 0
	}
}

// readPrefixed returns the next length-prefixed byte sequence without copying it.
func (c *Codec) readPrefixed() []byte {
	n := c.uvarint()
	if c.err != nil {
		return nil
	}
	if n > uint64(len(c.buf)-c.off) {
		c.Fail("value is longer than the remaining data")
		return nil
	}
	w := c.buf[c.off : c.off+int(n)]
	c.off += int(n)
	return w
}

// String visits a string.
func (c *Codec) String(v *string) {
	if !c.reading {
		c.buf = binary.AppendUvarint(c.buf, uint64(len(*v)))
		c.buf = append(c.buf, *v...)
	} else if !c.done() {
		*v = string(c.readPrefixed())
	}
}

// Bytes visits a byte slice; nil and empty are the same.
func (c *Codec) Bytes(v *[]byte) {
	if !c.reading {
		c.buf = binary.AppendUvarint(c.buf, uint64(len(*v)))
		c.buf = append(c.buf, *v...)
	} else if !c.done() {
		switch w := c.readPrefixed(); {
		case len(w) == 0:
			*v = nil
		case c.borrows:
			*v = slices.Clip(w)
		default:
			*v = slices.Clone(w)
		}
	}
}

// length visits a list length and returns it. A decoded length cannot exceed the remaining input, because each item
// needs at least one byte.
func (c *Codec) length(n int) int {
	u := uint64(n)
	if !c.reading {
		c.Uint64(&u)
		return n
	}
	if c.done() {
		return 0
	}
	u = c.uvarint()
	if u > uint64(len(c.buf)-c.off) {
		c.Fail("list is longer than the remaining data")
		return 0
	}
	return int(u)
}

// Nested visits a struct inside the current value, with a length prefix. When reading, fields that the data lacks keep
// their zero values, and trailing fields that this version does not know are skipped.
func (c *Codec) Nested(fields func(*Codec)) {
	if c.reading {
		c.readNested(fields)
		return
	}
	c.buf = append(c.buf, 0) // most lengths fit in one byte
	start := len(c.buf)
	fields(c)
	if c.rewrite != nil {
		c.buf = append(c.buf[:start], c.rewrite(c.buf[start:])...)
	}
	var prefix [binary.MaxVarintLen64]byte
	n := binary.PutUvarint(prefix[:], uint64(len(c.buf)-start))
	c.buf[start-1] = prefix[0]
	c.buf = slices.Insert(c.buf, start, prefix[1:n]...)
}

func (c *Codec) readNested(fields func(*Codec)) {
	if c.done() {
		return
	}
	size := len(c.readPrefixed())
	outer, end := c.buf, c.off
	c.buf, c.off = outer[:end], end-size
	fields(c)
	c.buf = outer
	if c.err == nil {
		c.off = end
	}
}

// Slice visits a list in which each item is a nested value. An empty list reads back as nil.
func Slice[T any](c *Codec, s *[]T, item func(*Codec, *T)) {
	list(c, s, func(c *Codec, v *T) {
		if c.reading && c.done() {
			c.Fail("list ends before its last item")
		}
		c.Nested(func(c *Codec) { item(c, v) })
	})
}

// list visits a list without a length prefix for each item.
func list[T any](c *Codec, s *[]T, item func(*Codec, *T)) {
	n := c.length(len(*s))
	if c.reading {
		if n == 0 {
			*s = nil
			return
		}
		*s = make([]T, n)
	}
	for i := range *s {
		item(c, &(*s)[i])
		if c.err != nil {
			return
		}
	}
}

// Strings visits a list of strings.
func (c *Codec) Strings(v *[]string) { list(c, v, (*Codec).String) }

// Int64s visits a list of numbers.
func (c *Codec) Int64s(v *[]int64) { list(c, v, (*Codec).Int64) }
