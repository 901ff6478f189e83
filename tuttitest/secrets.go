package tuttitest

import (
	"context"
	"sync"

	"github.com/tutti-io/tutti"
)

// SetSecret defines or rotates the secret that input mappings refer to as camunda.secrets.NAME. Workers and job mocks
// receive the value; variables keep the placeholder.
func (c *Cluster) SetSecret(name, value string) { c.cluster.secrets.values.Store(name, value) }

// secretStore implements tutti.SecretStore with the secrets of the current test.
type secretStore struct{ values sync.Map }

func (s *secretStore) Lookup(_ context.Context, name string) (string, error) {
	if value, ok := s.values.Load(name); ok {
		return value.(string), nil
	}
	return "", tutti.ErrSecretNotFound
}

func (s *secretStore) Names(context.Context) (names []string, _ error) {
	for name := range s.values.Range {
		names = append(names, name.(string))
	}
	return names, nil
}
