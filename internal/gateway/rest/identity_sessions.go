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
			&globaltables.EndUserSessions{Username: in.Username, IsExternal: ih.api.options.Provider != nil})
		return err
	}
}

// sessionEndReason explains why a stored session is no longer valid, or returns "" if it is.
func sessionEndReason(a *API, s *identity.Session) string {
	switch provider := a.options.Provider; {
	case isPastMaxAge(s, time.Now()):
		return "it has reached its maximum age"
	case s.IsExternal() != (provider != nil) || provider != nil && s.Claims()["iss"] != provider.Config().Issuer:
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
	d := ih.api.cluster.Directory()
	current, _ := ctx.Value(sessionKey{}).(*identity.Session)
	valid := func(yield func(*identity.Session) bool) {
		for s := range d.Sessions() {
			if sessionEndReason(ih.api, s) == "" && !yield(s) {
				return
			}
		}
	}
	page, items, err := searchInMemory(permittedEntries(ctx, ih.api, valid, sessionFields["username"]),
		func(s *identity.Session) string { return s.ID }, sessionFields, &in.Body,
		func(s *identity.Session) contract.SessionResult {
			created := time.UnixMilli(s.CreatedAt).UTC()
			return contract.SessionResult{
				SessionID: s.ID, Username: s.Username, CreationDate: created, ExpirationDate: created.Add(maxSessionAge),
				IPAddress: s.Address, UserAgent: s.UserAgent, IsCurrent: current != nil && current.ID == s.ID,
			}
		})
	return &contract.SessionSearchResult{Page: page, Items: items}, err
}
