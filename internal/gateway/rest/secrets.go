package rest

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/secret"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// secretHandlers serves the secret operations and substitutes secrets in activated jobs.
type secretHandlers struct{ api *API }

func (s secretHandlers) register(h *contract.Handlers) {
	h.ListSecrets, h.ResolveSecrets = s.list, s.resolve
}

// revealable returns the secrets of the caller's tenants that the API can list and reveal.
func (s secretHandlers) revealable(ctx context.Context) secretstore.Store {
	store := secretstore.Chain{s.api.options.Secrets}
	if access := s.api.cluster.Access(requestInfoFrom(ctx).principal); access != nil {
		return s.api.options.SecretRules.ForTenants(store, access.HasTenant)
	}
	return store
}

func (s secretHandlers) list(ctx context.Context, _ *contract.ListSecretsInput) (*contract.SecretListResult, error) {
	ctx, cancel := context.WithTimeout(ctx, s.api.options.RequestTimeout)
	defer cancel()
	names, err := s.revealable(ctx).Names(ctx)
	if err != nil {
		s.api.options.Logger.Warn("The secret store cannot be listed.", "error", err)
		return nil, problemf(http.StatusServiceUnavailable, "UNAVAILABLE",
			"the secret store cannot be read: see the server's log for the cause")
	}
	out := &contract.SecretListResult{}
	for _, name := range names {
		if secret.IsValidName(name) && s.api.authorize(ctx, identity.Subject{ID: secret.Prefix + name}) == nil {
			out.References = append(out.References, secret.Prefix+name)
		}
	}
	return out, nil
}

// resolve returns the values of secrets only after their audit entries are durable.
func (s secretHandlers) resolve(
	ctx context.Context, in *contract.ResolveSecretsInput,
) (*contract.SecretResolveResult, error) {
	out, access := &contract.SecretResolveResult{}, &audit.RecordSecretAccess{}
	for i, reference := range in.Body.References {
		if slices.Contains(in.Body.References[:i], reference) {
			continue
		}
		value, code, err := s.reveal(ctx, reference)
		if err == nil {
			out.Resolved = append(out.Resolved, contract.ResolvedSecret{Reference: reference, Value: value})
			access.Revealed = append(access.Revealed, s.audited(reference))
			continue
		}
		out.Errors = append(out.Errors,
			contract.SecretResolutionError{Reference: reference, Code: code, Message: err.Error()})
		if code == contract.SecretErrorCodeAccessDenied && s.api.mayAuditDenial(requestInfoFrom(ctx).principal) {
			access.Denied = append(access.Denied, s.audited(reference))
		}
	}
	if len(access.Revealed)+len(access.Denied) > 0 {
		if _, err := execute[any](ctx, s.api, access); err != nil {
			return nil, problemf(http.StatusServiceUnavailable, "UNAVAILABLE",
				"no secret was revealed because the audit log cannot be written: %v", err)
		}
	}
	return out, nil
}

// audited returns the secret of a valid reference for the audit log.
func (s secretHandlers) audited(reference string) audit.Secret {
	name, _ := secret.ParseReference(reference)
	return audit.Secret{Reference: reference, Tenants: s.api.options.SecretRules.TenantsOf(name)}
}

// reveal checks the caller's permission before the lookup, so that a denial does not show whether a secret exists.
func (s secretHandlers) reveal(ctx context.Context, reference string) (string, contract.SecretErrorCode, error) {
	name, ok := secret.ParseReference(reference)
	if !ok {
		return "", contract.SecretErrorCodeInvalidReference,
			fmt.Errorf("expected '%s' followed by %s", secret.Prefix, secret.NameRule)
	}
	if s.api.authorize(ctx, identity.Subject{ID: reference}) != nil {
		return "", contract.SecretErrorCodeAccessDenied,
			fmt.Errorf("this requires the permission REVEAL on '%s' or '*' of type SECRET", reference)
	}
	return s.lookup(ctx, s.revealable(ctx), name)
}

// lookup reads a secret. Its errors are meant for users; the store's own error is only logged.
func (s secretHandlers) lookup(
	ctx context.Context, store secretstore.Store, name string,
) (string, contract.SecretErrorCode, error) {
	ctx, cancel := context.WithTimeout(ctx, s.api.options.RequestTimeout)
	defer cancel()
	value, err := store.Lookup(ctx, name)
	if err == nil && !utf8.ValidString(value) {
		err = errors.New("the value is not UTF-8 text")
	}
	switch {
	case errors.Is(err, secretstore.ErrNotFound):
		return "", contract.SecretErrorCodeNotFound, fmt.Errorf(
			"the secret %s does not exist: add it to the secret store (tutti.secrets.directory) and, for a tenant other "+
				"than <default>, to tutti.secrets.rules", secret.Prefix+name)
	case err != nil:
		s.api.options.Logger.Warn("A secret cannot be read.", "name", name, "error", err)
		return "", contract.SecretErrorCodeUnreadable, fmt.Errorf(
			"the secret %s cannot be read: fix the cause shown in the server's log", secret.Prefix+name)
	}
	return value, "", nil
}
