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

// variablesFlag holds the value of --variables.
type variablesFlag struct{ object string }

func (v *variablesFlag) declare(f *pflag.FlagSet) {
	f.StringVar(&v.object, "variables", "", "variables as a JSON object, or @FILE, or @- for the standard input")
}

// read merges --variables with NAME=VALUE arguments, which take precedence.
func (v *variablesFlag) read(s *session, positional []string) (client.Object, error) {
	all := map[string]json.RawMessage{}
	if v.object != "" {
		text, err := s.readArgument(v.object)
		if err != nil {
			return client.Object{}, err
		}
		if err := json.Unmarshal(text, &all); err != nil {
			return client.Object{}, usageErrorf("expected a JSON object in --variables, such as '{\"amount\": 5}', found %.60q",
				text)
		}
	}
	if err := parseAssignments(all, positional); err != nil {
		return client.Object{}, err
	}
	if len(all) == 0 {
		return client.Object{}, nil
	}
	return client.Vars(all), nil
}

// parseAssignments adds NAME=VALUE arguments to all.
func parseAssignments(all map[string]json.RawMessage, positional []string) error {
	for _, arg := range positional {
		name, value, ok := strings.Cut(arg, "=")
		if !ok || name == "" {
			return usageErrorf("expected a variable such as amount=5, found %q", arg)
		}
		all[name] = jsonOrString(value)
	}
	return nil
}

// jsonOrString returns arg if it is valid JSON, and otherwise encodes it as a JSON string.
func jsonOrString(arg string) json.RawMessage {
	if json.Valid([]byte(arg)) {
		return json.RawMessage(arg)
	}
	text, _ := json.Marshal(arg)
	return text
}

// readArgument returns the contents of the file for "@FILE", standard input for "@-", and otherwise text itself.
func (s *session) readArgument(text string) ([]byte, error) {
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

// isAssignment reports whether arg has the form NAME=VALUE.
func isAssignment(arg string) bool { return strings.Contains(arg, "=") }
