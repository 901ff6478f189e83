package clientcmd

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

// variables are given as words, name=value, and as an object.
type variables struct{ object string }

func (v *variables) flag(f *pflag.FlagSet) {
	f.StringVar(&v.object, "variables", "", "variables as a JSON object, or @FILE, or @- for the standard input")
}

// read puts the words over the object. Without either there are none.
func (v *variables) read(s *session, words []string) (client.Object, error) {
	all := map[string]json.RawMessage{}
	if v.object != "" {
		text, err := s.content(v.object)
		if err != nil {
			return client.Object{}, err
		}
		if err := json.Unmarshal(text, &all); err != nil {
			return client.Object{}, misused("expected a JSON object in --variables, such as '{\"amount\": 5}', found %.60q", text)
		}
	}
	if err := addWords(all, words); err != nil {
		return client.Object{}, err
	}
	if len(all) == 0 {
		return client.Object{}, nil
	}
	return client.Vars(all), nil
}

// addWords puts words such as amount=5 among variables.
func addWords(all map[string]json.RawMessage, words []string) error {
	for _, word := range words {
		name, value, ok := strings.Cut(word, "=")
		if !ok || name == "" {
			return misused("expected a variable such as amount=5, found %q", word)
		}
		all[name] = valueOf(value)
	}
	return nil
}

// valueOf takes a word as JSON where it is, and as text where not.
func valueOf(word string) json.RawMessage {
	if json.Valid([]byte(word)) {
		return json.RawMessage(word)
	}
	text, _ := json.Marshal(word)
	return text
}

// content is a text, or that of the file behind an @.
func (s *session) content(text string) ([]byte, error) {
	path, isFile := strings.CutPrefix(text, "@")
	switch {
	case !isFile:
		return []byte(text), nil
	case path == "-":
		return io.ReadAll(s.in)
	}
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, &usageError{fmt.Errorf("reading the variables: %w", err)}
	}
	return content, nil
}

// isVariable tells a variable from other words.
func isVariable(word string) bool { return strings.Contains(word, "=") }
