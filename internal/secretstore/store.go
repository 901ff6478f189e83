package secretstore

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
)

// ErrNotFound means that a store has no secret with the requested name.
var ErrNotFound = errors.New("secret not found")

// Store provides secrets by name. It must be safe for concurrent use. Errors are logged and must not contain values.
type Store interface {
	// Lookup returns the current value of a secret, or ErrNotFound.
	Lookup(ctx context.Context, name string) (string, error)
	// Names returns the names of all secrets, in any order.
	Names(ctx context.Context) ([]string, error)
}

// Map is a store with fixed values.
type Map map[string]string

// Lookup implements Store.
func (m Map) Lookup(_ context.Context, name string) (string, error) {
	if value, ok := m[name]; ok {
		return value, nil
	}
	return "", ErrNotFound
}

// Names implements Store.
func (m Map) Names(context.Context) ([]string, error) { return slices.Collect(maps.Keys(m)), nil }

// FromEnvironment returns the variables that start with prefix, named without it. An empty prefix selects none.
func FromEnvironment(environ []string, prefix string) Map {
	all := Map{}
	for _, variable := range environ {
		key, value, _ := strings.Cut(variable, "=")
		if name, ok := strings.CutPrefix(key, prefix); ok && prefix != "" && name != "" {
			all[name] = value
		}
	}
	return all
}

// Chain combines stores. Earlier stores take precedence, and nil stores are skipped.
type Chain []Store

// Lookup implements Store. It does not fall back to a later store after a read error.
func (c Chain) Lookup(ctx context.Context, name string) (string, error) {
	for _, store := range c {
		if store == nil {
			continue
		}
		if value, err := store.Lookup(ctx, name); !errors.Is(err, ErrNotFound) {
			return value, err
		}
	}
	return "", ErrNotFound
}

// Names implements Store. The names are sorted and distinct.
func (c Chain) Names(ctx context.Context) (all []string, err error) {
	for _, store := range c {
		if store == nil {
			continue
		}
		names, err := store.Names(ctx)
		if err != nil {
			return nil, err
		}
		all = append(all, names...)
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}
