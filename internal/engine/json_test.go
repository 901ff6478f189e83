package engine

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
)

// FuzzDocument checks that EachField never panics and agrees with encoding/json on valid objects.
func FuzzDocument(f *testing.F) {
	for _, seed := range []string{`{}`, `{"a":1}`, ` { "a" : [1,{"b":"}"}] , "\u00e9" : "x\"" } `, `{"a":1,"a":2}`, `{"a"`,
		`{"a":`, `{"a":"`, `{"a":1,}`, `[`, `{"a":}`, `{"":null}`, `{"a\\":1}`} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, doc []byte) {
		got := map[string]string{}
		EachField(doc, func(name string, value []byte) { got[name] = string(value) })
		var want map[string]json.RawMessage
		if !json.Valid(doc) || json.Unmarshal(doc, &want) != nil {
			return
		}
		if len(got) != len(want) {
			t.Fatalf("%q has %d entries, found %d", doc, len(want), len(got))
		}
		for name, v := range want {
			if !bytes.Equal([]byte(got[name]), v) {
				t.Fatalf("%q: %q is %q, found %q", doc, name, v, got[name])
			}
		}
	})
}

func TestReplaceItemsMatchesDecoding(t *testing.T) {
	r := rand.New(rand.NewPCG(5, 5))
	items := []string{`null`, `1`, `-2.5e3`, `"a"`, `""`, `"\\"`, `"\""`, `"\\\",]"`, `[]`, `[1,[2,"]"]]`,
		`{"a":{"b":[1,"}"]}}`, `{}`, `"ü,"`}
	for range 2000 {
		list, want := []string{}, []any{}
		for range r.IntN(6) {
			list = append(list, items[r.IntN(len(items))])
		}
		comma := []string{",", " , ", ",\n"}[r.IntN(3)]
		text := "[" + strings.Repeat(" ", r.IntN(2)) + strings.Join(list, comma) + "]"
		var places []int
		var with []string
		for i := range list {
			if r.IntN(2) == 0 {
				list[i] = items[r.IntN(len(items))]
				places, with = append(places, i), append(with, list[i])
			}
		}
		at := -1
		got, length := replaceItems([]byte(text), func() (int, []byte) {
			if at++; at < len(places) {
				return places[at], []byte(with[at])
			}
			return -1, nil
		})
		var is []any
		if err := json.Unmarshal([]byte("["+strings.Join(list, ",")+"]"), &want); err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(got, &is); err != nil || length != len(list) || !reflect.DeepEqual(is, want) {
			t.Fatalf("%s with %v at %v is %s of length %d: %v", text, with, places, got, length, err)
		}
	}
}

func TestMergeObjects(t *testing.T) {
	got := MergeObjects([]byte(`{"a":1,"b":1,"c":1}`), nil, []byte(`{"a":2,"b":2}`), []byte(`{"a":3}`))
	if want := `{"c":1,"b":2,"a":3}`; string(got) != want {
		t.Errorf("got %s, want %s", got, want)
	}
	const fields = 500
	object := []byte{'{'}
	for i := range fields {
		object = append(appendName(object, fmt.Sprint("name", i)), '1')
	}
	object = append(object, '}')
	// Every visit of a field allocates its name.
	if visits := testing.AllocsPerRun(1, func() { MergeObjects(object, object) }); visits > 10*fields {
		t.Errorf("merging %d fields took %.0f allocations, want a linear number", fields, visits)
	}
}
