package xmlread

import (
	"encoding/binary"
	"errors"
	"fmt"
	"strings"
	"testing"
	"unicode/utf16"
)

// recordingBuilder logs its calls. It keeps elements in namespace "a" or without a namespace.
type recordingBuilder struct{ strings.Builder }

func (n *recordingBuilder) Begin(e *Element) (bool, error) {
	if e.Name == "stop" {
		return false, &Error{e.Line, "stopped"}
	}
	wanted := e.Space == "a" || e.Space == ""
	fmt.Fprintf(n, "%d<%s|%s", e.Line, e.Space, e.Name)
	for _, a := range e.Attributes {
		fmt.Fprintf(n, " %s|%s=%s", a.Space, a.Name, a.Value)
	}
	fmt.Fprintf(n, ">%v ", wanted)
	return wanted, nil
}

func (n *recordingBuilder) Text(text []byte, line int) { fmt.Fprintf(n, "%d%q ", line, text) }

func (n *recordingBuilder) End() { n.WriteString("/ ") }

func TestRead(t *testing.T) {
	for _, c := range []struct{ file, want string }{
		{`<x/>`, `1<|x>true / `},
		{`<?xml version="1.0"?><!-- c --><x xmlns="a" k="1"><y>t</y></x>`, `1<a|x |k=1>true 1<a|y>true 1"t" / / `},
		{"<p:x xmlns:p='a' p:k='1'\n l='&lt;'>u\nv<![CDATA[<w>]]></p:x>", "2<a|x a|k=1 |l=<>true 2\"u\\nv\" 3\"<w>\" / "},
		{`<x><q xmlns="b"><z xmlns="a">lost</z></q>kept</x>`, `1<|x>true 1<b|q>false 1"kept" / `},
		{`<p:x xmlns:p="a"><p:y xmlns:p="b"/><p:z/></p:x>`, `1<a|x>true 1<b|y>false 1<a|z>true / / `},
		{"\xef\xbb\xbf<x/>", `1<|x>true / `},
		{"<?xml version='1.0' encoding='ISO-8859-1'?><x>\xe9</x>", `1<|x>true 1"é" / `},
		{"<?xml version='1.0' encoding='windows-1252'?><x>\x80 \xe9</x>", `1<|x>true 1"€ é" / `},
		{"<?xml version='1.0' encoding='windows-1251'?><x>\xc6</x>", `1<|x>true 1"Ж" / `},
		{"<?xml version='1.0' encoding='Shift_JIS'?><x>\x93\xfa</x>", `1<|x>true 1"日" / `},
		{"<?xml version='1.0' encoding='GB2312'?><x>\xd6\xd0</x>", `1<|x>true 1"中" / `},
		{"<?xml version='1.0' encoding='Big5'?><x>\xa4\xa4</x>", `1<|x>true 1"中" / `},
		{"<?xml version='1.0' encoding='EUC-KR'?><x>\xb0\xa1</x>", `1<|x>true 1"가" / `},
		{"<?xml version='1.0' encoding='utf-16'?><x>ü</x>", `1<|x>true 1"ü" / `},
		{"<?xml version='1.1'?><x>a\u0085b</x>", `1<|x>true 1"a\nb" / `},
		{`<x xml:lang="de"/>`, `1<|x ` + XML + `|lang=de>true / `},
	} {
		var n recordingBuilder
		if err := Read([]byte(c.file), 1000, "x", &n); err != nil || n.String() != c.want {
			t.Errorf("%s\ngot %s, %v\nwant %s", c.file, n.String(), err, c.want)
		}
	}
}

func TestReadRejectsInvalidFiles(t *testing.T) {
	for _, c := range []struct {
		file string
		line int
		want string
	}{
		{"", 1, "contains no XML element; expected <root>"},
		{strings.Repeat(" ", 2_000_001), 0, "has 2000001 bytes; at most 2000000"},
		{"<x>\n<y></x>", 2, "</x> found where </y> was expected"},
		{"<x>\n", 2, "ends inside <x>"},
		{"<x/>\n<y/>", 2, "second root element <y>"},
		{"</x>", 1, "</x> has no matching start tag"},
		{"<x/>text", 1, "text outside"},
		{"<!DOCTYPE x [<!ENTITY e 'e'>]><x>&e;</x>", 1, "document type declarations"},
		{"<x>&e;</x>", 1, "not well-formed"},
		{"<x a='1' a='2'/>", 1, "attribute a twice"},
		{"<x xmlns:p='a' xmlns:p='a'/>", 1, "attribute xmlns:p twice"},
		{"<p:x/>", 1, `prefix of <p:x> is not declared; add xmlns:p="…"`},
		{"<zeebe:x/>", 1, `prefix of <zeebe:x> is not declared; add xmlns:zeebe="http://camunda.org/schema/zeebe/1.0"`},
		{"<x p:a='1'/>", 1, "prefix of the attribute p:a is not declared"},
		{"<x xmlns:p=''/>", 1, "declaration xmlns:p=\"\" is not allowed"},
		{"<x xmlns:xml='a'/>", 1, "is not allowed"},
		{"<x>\n\n<stop/></x>", 3, "stopped"},
		{"<x>" + strings.Repeat("<y>", 300), 1, "deeper than 200 levels"},
		{"<x>" + strings.Repeat("<y/>", 100_000) + "</x>", 1, "more than 100000 elements"},
		{"<" + strings.Repeat("x", 1001) + "/>", 1, "longer than 1000 bytes"},
		{"<x" + strings.Repeat(" a='1'", 501) + "/>", 1, "more than 500 attributes"},
		{"<?xml version='1.0' encoding='klingon'?><x/>", 1, "declares the encoding 'klingon'"},
		{"\xff\xfe<\x00x", 1, "not valid UTF-16"},
		{"\xff\xfe\n\x00\x00\xd8<\x00", 2, "not valid UTF-16"},
		{"<?xml version='1.0' encoding='Shift_JIS'?>\n<x>\x93</x>", 2, "not valid Shift_JIS"},
		{"<x>\n\xff</x>", 2, "not valid UTF-8"},
	} {
		err := Read([]byte(c.file), 2_000_000, "<root>", &recordingBuilder{})
		var bad *Error
		if !errors.As(err, &bad) || bad.Line != c.line || !strings.Contains(bad.Message, c.want) {
			t.Errorf("%.60q: %v, want line %d: %s", c.file, err, c.line, c.want)
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, seed := range []string{`<p:x xmlns:p="a" p:k="1"><y>t</y></p:x>`, `<x xmlns="b"><y xmlns=""/></x>`,
		"<!DOCTYPE x>", "<x>&lt;</x>"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		var n recordingBuilder
		err := Read(file, 1<<20, "x", &n)
		var bad *Error
		if err != nil && !errors.As(err, &bad) {
			t.Errorf("%T: %v", err, err)
		}
		if begun, ended := strings.Count(n.String(), ">true"), strings.Count(n.String(), "/ "); err == nil && begun > ended {
			t.Errorf("%d elements begin and %d end: %s", begun, ended, n.String())
		}
	})
}

func TestUTF8(t *testing.T) {
	for _, c := range []struct{ in, want string }{
		{"<?xml version='1.0' encoding='Windows-1252'?><x>\x80</x>", "<?xml version='1.0' encoding='UTF-8'?><x>€</x>"},
		{"<?xml version='1.0' encoding='UTF-8'?><x>€</x>", "<?xml version='1.0' encoding='UTF-8'?><x>€</x>"},
		{"<x>€</x>", "<x>€</x>"},
	} {
		if got := string(UTF8([]byte(c.in))); got != c.want {
			t.Errorf("got %s, want %s", got, c.want)
		}
	}
}

func TestWideEncodings(t *testing.T) {
	const file = "<?xml version='1.0' encoding='%s'?><x>ü😀\uFFFD</x>"
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		for _, mark := range []string{"", "\uFEFF"} {
			for _, units := range []any{
				utf16.Encode([]rune(mark + fmt.Sprintf(file, "UTF-16"))), []rune(mark + fmt.Sprintf(file, "UTF-32")),
			} {
				data, _ := binary.Append(nil, order, units)
				err := Read(data, 1000, "x", &recordingBuilder{})
				if got := UTF8(data); err != nil || string(got) != fmt.Sprintf(file, "UTF-8") {
					t.Errorf("%T, %s, mark %q: got %q, error %v", units, order, mark, got, err)
				}
			}
		}
	}
}
