package rest

import (
	"context"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// registerSessions sets the handlers that list and end browser sessions.
func (ih identityHandlers) registerSessions(h *contract.Handlers) {
	h.SearchSessions = ih.searchSessions
	h.EndSession = func(ctx context.Context, in *contract.EndSessionInput) error {
		_, err := execute[any](ctx, ih.api, &globaltables.EndSession{ID: in.SessionID})
		return err
	}
	h.EndUserSessions = func(ctx context.Context, in *contract.EndUserSessionsInput) error {
		_, err := execute[any](ctx, ih.api,
			&globaltables.EndUserSessions{Username: in.Username, ExternalTypes: ih.api.ExternalTypes()})
		return err
	}
}

// sessionEndReason explains why a stored session is no longer valid, or returns "" if it is. claims are those of s.
func sessionEndReason(a *API, s *identity.Session, claims identity.Claims) string {
	switch provider := a.options.Provider; {
	case isPastMaxAge(s, time.Now()):
		return "it has reached its maximum age"
	case s.IsExternal() != (provider != nil) || provider != nil && claims["iss"] != provider.Config().Issuer:
		return "the identity provider changed"
	case a.cluster.Directory().HasOldPassword(s):
		return "the password was changed"
	}
	return ""
}

var sessionFields = search.ListFields[*identity.Session]{
	"username":     func(s *identity.Session) string { return s.Username },
	"ipAddress":    func(s *identity.Session) string { return s.Address },
	"creationDate": func(s *identity.Session) string { return sortableTime(s.CreatedAt) },
}

func (ih identityHandlers) searchSessions(
	ctx context.Context, in *contract.SearchSessionsInput,
) (*contract.SessionSearchResult, error) {
	permitted := permittedEntries(ctx, ih.api, ih.api.cluster.Directory().Sessions(), sessionFields["username"])
	current, _ := ctx.Value(sessionKey{}).(*identity.Session)
	valid := func(yield func(*identity.Session) bool) {
		for s := range permitted {
			if sessionEndReason(ih.api, s, s.Claims()) == "" && !yield(s) {
				return
			}
		}
	}
	page, items, err := searchInMemory(valid, func(s *identity.Session) string { return s.ID }, sessionFields, &in.Body,
		func(s *identity.Session) contract.SessionResult {
			created := time.UnixMilli(s.CreatedAt).UTC()
			return contract.SessionResult{
				SessionID: s.ID, Username: s.Username, CreationDate: created, ExpirationDate: created.Add(maxSessionAge),
				IPAddress: s.Address, UserAgent: s.UserAgent, IsCurrent: current != nil && current.ID == s.ID,
			}
		})
	return &contract.SessionSearchResult{Page: page, Items: items}, err
}
