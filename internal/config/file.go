package config

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

const (
	maxFileBytes = 1 << 20
	maxYAMLDepth = 32
	maxYAMLNodes = 10_000
)

// readBounded reads a file and fails if it exceeds maxFileBytes.
func readBounded(path string) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := io.ReadAll(io.LimitReader(file, maxFileBytes+1))
	if err != nil {
		return nil, err
	}
	if len(text) > maxFileBytes {
		return nil, fmt.Errorf("%s exceeds the 1 MB limit for configuration files", path)
	}
	return text, nil
}

// parseYAML flattens a YAML file into keys with dotted names. Later documents override earlier ones. Documents bound to
// a Spring profile are skipped.
func parseYAML(path string, text []byte, env map[string]string) ([]key, error) {
	w := walker{path: path, env: env}
	decoder := yaml.NewDecoder(strings.NewReader(string(text)))
	for {
		var document yaml.Node
		err := decoder.Decode(&document)
		if errors.Is(err, io.EOF) {
			return w.keys, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%s is not YAML: %w", path, err)
		}
		before := len(w.keys)
		if err := w.walk(&document, "", 0); err != nil {
			return nil, err
		}
		for _, k := range w.keys[before:] {
			if k.normalized == "spring.config.activate.onprofile" {
				w.keys = w.keys[:before]
				break
			}
		}
	}
}

// walker flattens a YAML tree into keys.
type walker struct {
	path string
	env  map[string]string
	keys []key
	seen int // nodes visited, including alias expansions, which can be exponential
}

func (w *walker) errorf(node *yaml.Node, format string, args ...any) error {
	return fmt.Errorf("%s:%d: %s", w.path, node.Line, fmt.Sprintf(format, args...))
}

func (w *walker) walk(node *yaml.Node, name string, depth int) error {
	if depth > maxYAMLDepth {
		return w.errorf(node, "expected at most %d levels", maxYAMLDepth)
	}
	if w.seen++; w.seen > maxYAMLNodes {
		return w.errorf(node, "expected at most %d keys and levels in all", maxYAMLNodes)
	}
	isEmpty := node.Tag == "!!null" || node.Value == "" && len(node.Content) == 0
	if key := normalize(name); isEmpty &&
		(exporterFilterPattern.MatchString(key) || secretHostsPattern.MatchString(key)) {
		return w.errorf(node, `%s: expected a list of values, or "*" for all, found an empty one`, name)
	}
	switch node.Kind {
	case yaml.DocumentNode:
		for _, child := range node.Content {
			if err := w.walk(child, name, depth+1); err != nil {
				return err
			}
		}
	case yaml.AliasNode:
		return w.walk(node.Alias, name, depth+1)
	case yaml.MappingNode:
		for i := 0; i+1 < len(node.Content); i += 2 {
			if err := w.walk(node.Content[i+1], joinKey(name, node.Content[i].Value), depth+1); err != nil {
				return err
			}
		}
	case yaml.SequenceNode:
		if w.seen += len(node.Content); len(node.Content) > 0 && w.seen <= maxYAMLNodes &&
			!slices.ContainsFunc(node.Content, isNotScalar) {
			return w.addList(node, name)
		}
		for i, child := range node.Content {
			if err := w.walk(child, joinKey(name, strconv.Itoa(i)), depth+1); err != nil {
				return err
			}
		}
	case yaml.ScalarNode:
		return w.addScalar(node, name)
	}
	return nil
}

func isNotScalar(node *yaml.Node) bool { return node.Kind != yaml.ScalarNode }

// addList records a list of scalars as one comma-separated value.
func (w *walker) addList(node *yaml.Node, name string) error {
	values := make([]string, len(node.Content))
	for i, child := range node.Content {
		values[i] = child.Value
	}
	return w.addScalar(&yaml.Node{Kind: yaml.ScalarNode, Value: strings.Join(values, ","), Line: node.Line}, name)
}

func (w *walker) addScalar(node *yaml.Node, name string) error {
	if node.Tag == "!!null" {
		return nil
	}
	if name == "" {
		return w.errorf(node, "expected names and values, found only %q", shorten(node.Value))
	}
	value, references, err := w.expandPlaceholders(node)
	if err != nil {
		return err
	}
	w.keys = append(w.keys, key{
		source:     fmt.Sprintf("%s:%d", w.path, node.Line),
		name:       name,
		normalized: normalize(name),
		value:      value,
		references: references,
	})
	return nil
}

// expandPlaceholders substitutes ${NAME} and ${NAME:default} and returns the referenced names. An unset variable
// without a default is an error.
func (w *walker) expandPlaceholders(node *yaml.Node) (text string, references []string, err error) {
	var out strings.Builder
	rest := node.Value
	for {
		before, after, found := strings.Cut(rest, "${")
		out.WriteString(before)
		if !found {
			return out.String(), references, nil
		}
		inner, tail, closed := strings.Cut(after, "}")
		if !closed {
			return "", nil, w.errorf(node, "expected } after ${, found %q", shorten(after))
		}
		name, fallback, hasFallback := strings.Cut(inner, ":")
		references = append(references, name)
		value, set := w.env[name]
		if !set && !hasFallback {
			return "", nil, w.errorf(node, "environment variable %s is not set and ${%s} has no default", name, name)
		}
		if !set {
			value = fallback
		}
		out.WriteString(value)
		rest = tail
	}
}

func joinKey(name, part string) string {
	if name == "" {
		return part
	}
	return name + "." + part
}

func shorten(s string) string {
	if len(s) > 40 {
		return s[:40] + "..."
	}
	return s
}
