package jsontext

import (
	"bytes"
	"encoding/json"
	"reflect"
	"testing"
)

var examples = map[string]string{
	" {\"b\": [1, 2],\r\n\t\"a\": \" x \"} ": `{"b":[1,2],"a":" x "}`,
	`[1.50, 1E+2, -0, 9007199254740993]`:     `[1.50,1E+2,-0,9007199254740993]`,
	`{"J\u00fcrgen":"\u0026\u002B\/"}`:       `{"Jürgen":"&+/"}`,
	`"\uD83D\ude00"`:                         `"😀"`,
	`"\u0022\u005C\u000A\u0008\u001F"`:       `"\"\\\n\b\u001f"`,
	`["\\", "\" \\u0041 \\/"]`:               `["\\","\" \\u0041 \\/"]`,
	`"\ud83d\u0041"`:                         "\"\uFFFDA\"",
}

func TestNormalize(t *testing.T) {
	for in, want := range examples {
		data := []byte(in)
		if got := Normalize(data); string(got) != want || string(data) != in {
			t.Errorf("%s: got %s, want %s; the input is now %s", in, got, want, data)
		}
	}
}

func FuzzNormalize(f *testing.F) {
	for in := range examples {
		f.Add([]byte(in))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var want, got any
		if json.Unmarshal(data, &want) != nil {
			return
		}
		out := Normalize(data)
		if json.Unmarshal(out, &got) != nil || !reflect.DeepEqual(got, want) || !bytes.Equal(Normalize(out), out) {
			t.Errorf("%s became %s", data, out)
		}
	})
}
