package connector

import (
	"bytes"
	"strings"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode"

	"github.com/tutti-io/tutti/feel"
)

// Values of the input documentReturnFormat.choice.
const (
	formatJSON     = "JSON"
	formatText     = "TEXT"
	formatDocument = "DOCUMENT"
)

// bodyFormat selects how the body of a successful response is returned.
type bodyFormat struct {
	choice  string // "" parses the body if it is JSON, and returns a string otherwise
	charset encoding.Encoding
}

// parseBodyFormat reads the input documentReturnFormat. store is the input storeResponse of older templates.
func parseBodyFormat(v feel.Value, store bool) (bodyFormat, error) {
	f := bodyFormat{toString(entry(v, "choice")), unicode.UTF8}
	switch {
	case f.choice != "" && f.choice != formatJSON && f.choice != formatText && f.choice != formatDocument:
		return f, modelErrorf("the input documentReturnFormat.choice is %q; expected JSON, TEXT or DOCUMENT", f.choice)
	case store && f.choice != "" && f.choice != formatDocument:
		return f, modelErrorf("the input storeResponse contradicts documentReturnFormat.choice %s: remove one", f.choice)
	case store:
		f.choice = formatDocument
	}
	name := strings.TrimSpace(toString(entry(v, "encoding")))
	if name == "" {
		return f, nil
	}
	if f.charset, _ = ianaindex.IANA.Encoding(name); f.charset == nil {
		f.charset, _ = htmlindex.Get(name) // knows further aliases, such as utf8
	}
	if f.charset == nil {
		return f, modelErrorf("the input documentReturnFormat.encoding is %q; expected a character set such as UTF-8", name)
	}
	return f, nil
}

// isDefault reports whether the model sets neither a choice nor another character set.
func (f bodyFormat) isDefault() bool { return f.choice == "" && f.charset == unicode.UTF8 }

// decode returns the value of a body that is not stored as a document.
func (f bodyFormat) decode(body []byte) (feel.Value, error) {
	body, err := f.charset.NewDecoder().Bytes(body)
	switch {
	case err != nil:
		return feel.Null, modelErrorf("the response cannot be decoded with documentReturnFormat.encoding: %w", err)
	case f.choice == formatText:
		return feel.String(string(body)), nil
	case f.choice == "" || len(bytes.TrimSpace(body)) == 0:
		return decodeBody(body), nil
	}
	v, err := feel.FromJSON(bytes.TrimPrefix(body, []byte("\uFEFF")))
	if err != nil {
		return v, modelErrorf("the request succeeded, but documentReturnFormat.choice is JSON and the response is not: "+
			"choose TEXT or DOCUMENT (%w)", err)
	}
	return v, nil
}
