package xmlread

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

const (
	byteOrderMark       = "\uFEFF"
	maxDeclarationBytes = 1000 // length of the prefix that is searched for the XML declaration
)

// wideEncodings are detected from the byte order mark or the first '<' (XML 1.0, appendix F). UTF-32 is listed first
// because its little-endian signatures start with those of UTF-16.
var wideEncodings = []struct {
	name, mark, bracket string
	encoding            encoding.Encoding
}{
	{"UTF-32", "\x00\x00\xfe\xff", "\x00\x00\x00<", utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)},
	{"UTF-32", "\xff\xfe\x00\x00", "<\x00\x00\x00", utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)},
	{"UTF-16", "\xfe\xff", "\x00<", unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)},
	{"UTF-16", "\xff\xfe", "<\x00", unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)},
}

var (
	declaredEncodingPattern = regexp.MustCompile(`^<\?xml\s[^>]*?encoding\s*=\s*["']([^"'>]+)["']`)
	xml11DeclarationPattern = regexp.MustCompile(`^<\?xml\s+version\s*=\s*["'](1\.1)["']`)
	// unicodeName matches the name of a UTF encoding, or the empty string.
	unicodeName = regexp.MustCompile(`^(?i)(utf-?(8|(16|32)([lb]e)?))?$`)
	// xml11LineEnds replaces the additional line endings of XML 1.1 with newlines.
	xml11LineEnds = strings.NewReplacer("\r\u0085", "\n", "\u0085", "\n", "\u2028", "\n")
)

// UTF8 converts a file to XML 1.0 in UTF-8 with a matching declaration. It returns an undecodable file unchanged.
func UTF8(data []byte) []byte {
	text, err := decodeText(data)
	if err != nil || bytes.Equal(text, bytes.TrimPrefix(data, []byte(byteOrderMark))) {
		return data
	}
	return text
}

// decodeText converts a file to XML 1.0 in UTF-8 without a byte order mark.
func decodeText(data []byte) ([]byte, error) {
	name, enc := detectEncoding(data)
	if enc == nil {
		return nil, &Error{1, fmt.Sprintf("the file declares the encoding '%s', which is not supported; "+
			"save it as UTF-8", Clip(name))}
	}
	text, err := transcode(data, name, enc)
	if err != nil {
		return nil, err
	}
	text = bytes.TrimPrefix(text, []byte(byteOrderMark))
	if from, to := findDeclared(declaredEncodingPattern, text); to > 0 &&
		!bytes.EqualFold(text[from:to], []byte("UTF-8")) {
		text = slices.Concat(text[:from], []byte("UTF-8"), text[to:])
	}
	if from, to := findDeclared(xml11DeclarationPattern, text); to > 0 { // encoding/xml accepts only version 1.0
		text = slices.Concat(text[:from], []byte("1.0"), []byte(xml11LineEnds.Replace(string(text[to:]))))
	}
	return text, nil
}

// detectEncoding returns the encoding of a file, or nil if it is not supported.
func detectEncoding(data []byte) (name string, enc encoding.Encoding) {
	for _, wide := range wideEncodings {
		if bytes.HasPrefix(data, []byte(wide.mark)) || bytes.HasPrefix(data, []byte(wide.bracket)) {
			return wide.name, wide.encoding
		}
	}
	from, to := findDeclared(declaredEncodingPattern, data)
	name = string(data[from:to])
	if unicodeName.MatchString(name) { // a client that sends a UTF-16 file as a string does not update its declaration
		return "UTF-8", unicode.UTF8
	}
	if strings.EqualFold(name, "us-ascii") {
		return name, charmap.ISO8859_1
	}
	if enc, _ = ianaindex.IANA.Encoding(name); enc == nil {
		enc, _ = htmlindex.Get(name) // has common aliases such as cp1252 and sjis
	}
	if enc == encoding.Replacement {
		return name, nil
	}
	return name, enc
}

// transcode converts data to UTF-8. Decoders replace invalid bytes with U+FFFD, so a result that contains this
// character is accepted only if it encodes back to data.
func transcode(data []byte, name string, enc encoding.Encoding) ([]byte, error) {
	if enc == unicode.UTF8 && utf8.Valid(data) {
		return data, nil
	}
	text, err := enc.NewDecoder().Bytes(data)
	valid, _, hasReplacement := bytes.Cut(text, []byte(string(utf8.RuneError)))
	if err == nil && !hasReplacement {
		return text, nil
	}
	if original, err := enc.NewEncoder().Bytes(text); err == nil && bytes.Equal(original, data) {
		return text, nil
	}
	return nil, &Error{1 + bytes.Count(valid, []byte("\n")), "the file is not valid " + name}
}

// findDeclared returns the offsets of a value in the XML declaration, or zeros if the value is missing.
func findDeclared(pattern *regexp.Regexp, data []byte) (from, to int) {
	if m := pattern.FindSubmatchIndex(data[:min(len(data), maxDeclarationBytes)]); m != nil {
		return m[2], m[3]
	}
	return 0, 0
}
