package tutti

import "github.com/tutti-io/tutti/internal/secretstore"

// SecretStore provides the values that input mappings refer to as camunda.secrets.NAME. It has two methods:
//
//	Lookup(ctx context.Context, name string) (string, error) // the current value, or ErrSecretNotFound
//	Names(ctx context.Context) ([]string, error)
//
// Lookup is called concurrently, whenever jobs with secrets are activated; a remote store should cache and retry. An
// error raises an incident and is logged, so it must not contain a value.
type SecretStore = secretstore.Store

// SecretMap is a [SecretStore] with fixed values by name. Do not modify it while the cluster is open.
type SecretMap = secretstore.Map

// SecretDirectory is a [SecretStore] that reads each secret from the file of that name in a directory.
type SecretDirectory = secretstore.Directory

// SecretRule assigns the secrets in Names to Tenants; "*" means all tenants, and a name may end in *. A secret without
// a rule belongs to the tenant <default>. If Hosts is set, only the REST connector of the tutti binary receives them.
type SecretRule = secretstore.Rule

// ErrSecretNotFound is the error that a [SecretStore] returns for an unknown name.
var ErrSecretNotFound = secretstore.ErrNotFound
