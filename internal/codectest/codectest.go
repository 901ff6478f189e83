// Package codectest checks that stored types stay readable when their nested structs gain fields.
package codectest

import (
	"bytes"
	"fmt"
	"reflect"
	"testing"
	"unsafe"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// CheckNested fills each value with non-zero data and decodes it from the bytes of an older version, in which one
// nested struct lacks its last field, and of a newer version, in which every nested struct has an additional field.
func CheckNested(t *testing.T, values ...codec.Fields) {
	t.Helper()
	for _, v := range values {
		var f filler
		f.fill(reflect.ValueOf(v).Elem())
		newer := codec.EncodeRewritten(v, func(nested []byte) []byte { return append(nested, "\x03new"...) })
		checkDecodes(t, v, newer, "unknown nested fields")
		for _, nested := range f.structs[1:] {
			checkWithoutLastField(t, v, nested)
		}
	}
}

// checkWithoutLastField finds the last encoded field of nested by zeroing each field in turn: a zero field is encoded
// as one zero byte, and no filled field ends with that byte.
func checkWithoutLastField(t *testing.T, v codec.Fields, nested reflect.Value) {
	t.Helper()
	full := codec.Encode(v)
	isStored, hasPrefix := false, false
	for i := range nested.NumField() {
		field := settable(nested.Field(i))
		if field.Kind() == reflect.Struct {
			continue // checked as a nested struct of its own
		}
		saved := reflect.New(field.Type()).Elem()
		saved.Set(field)
		field.SetZero()
		current := codec.Encode(v)
		isStored = isStored || !bytes.Equal(current, full)
		isCut := false
		older := codec.EncodeRewritten(v, func(data []byte) []byte {
			if !isCut {
				data, isCut = bytes.CutSuffix(data, []byte{0})
			}
			return data
		})
		if isCut {
			hasPrefix = true
			checkDecodes(t, v, older, fmt.Sprintf("no %s.%s", nested.Type(), nested.Type().Field(i).Name))
		}
		field.Set(saved)
	}
	if isStored && !hasPrefix {
		t.Errorf("%T stores %s without a length prefix: use Codec.Nested", v, nested.Type())
	}
}

func checkDecodes(t *testing.T, want codec.Fields, data []byte, difference string) {
	t.Helper()
	got := reflect.New(reflect.TypeOf(want).Elem()).Interface().(codec.Fields)
	if err := codec.Decode(data, got); err != nil || !bytes.Equal(codec.Encode(got), codec.Encode(want)) {
		t.Errorf("%T with %s: got %+v, error %v; want %+v", want, difference, got, err, want)
	}
}

// filler assigns varying non-zero values and collects the structs that it visits, outermost first.
type filler struct {
	count   int
	structs []reflect.Value
}

func (f *filler) fill(v reflect.Value) {
	f.count++
	switch {
	case v.Kind() == reflect.Struct:
		f.structs = append(f.structs, v)
		for i := range v.NumField() {
			f.fill(settable(v.Field(i)))
		}
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		f.fill(v.Index(0))
		f.fill(v.Index(1))
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		f.fill(v.Elem())
	case v.Kind() == reflect.String:
		v.SetString(fmt.Sprintf("some text, number %d", f.count))
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.CanUint():
		v.SetUint(uint64(f.count%100 + 1))
	case v.CanInt():
		v.SetInt(int64(f.count%100 + 1))
	}
}

// settable returns a writable view of a field, which may be unexported.
func settable(field reflect.Value) reflect.Value {
	return reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem()
}
