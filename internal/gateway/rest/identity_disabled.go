package rest

import (
	"context"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// registerDisabledUsers sets the handlers that disable, enable and list users.
func (ih identityHandlers) registerDisabledUsers(h *contract.Handlers) {
	external := ih.api.ExternalTypes()
	h.DisableUser = func(ctx context.Context, in *contract.DisableUserInput) error {
		user := identity.DisabledUser{Username: in.Username, DisabledAt: time.Now().UnixMilli()}
		_, err := execute[any](ctx, ih.api, &globaltables.DisableUser{User: user, ExternalTypes: external})
		return err
	}
	h.EnableUser = func(ctx context.Context, in *contract.EnableUserInput) error {
		_, err := execute[any](ctx, ih.api, &globaltables.EnableUser{Username: in.Username, ExternalTypes: external})
		return err
	}
	fields := search.ListFields[*identity.DisabledUser]{
		"username":     func(u *identity.DisabledUser) string { return u.Username },
		"disabledDate": func(u *identity.DisabledUser) string { return sortableTime(u.DisabledAt) },
	}
	h.SearchDisabledUsers = func(
		ctx context.Context, in *contract.SearchDisabledUsersInput,
	) (*contract.DisabledUserSearchResult, error) {
		page, items, err := searchPermitted(ctx, ih.api, ih.api.cluster.Directory().DisabledUsers(), fields["username"],
			fields, &in.Body, func(u *identity.DisabledUser) contract.DisabledUserResult {
				return contract.DisabledUserResult{Username: u.Username, DisabledDate: time.UnixMilli(u.DisabledAt).UTC()}
			})
		return &contract.DisabledUserSearchResult{Page: page, Items: items}, err
	}
}

// rejectDisabled returns a 401 problem if principal is a disabled user. Call it only after verifying the credentials,
// so that others do not learn the user's state.
func (ih identityHandlers) rejectDisabled(principal identity.Principal) *Problem {
	if ih.api.cluster.Directory().IsDisabled(principal.Ref) {
		return ih.api.unauthorized("the user is disabled: ask an administrator to enable it")
	}
	return nil
}
