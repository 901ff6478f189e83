package rest

import (
	"context"
	"fmt"
	"iter"
	"net/http"
	"strings"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// identityHandlers implements the operations on users, groups, roles, tenants, mapping rules and authorizations.
type identityHandlers struct{ api *API }

// register sets the handlers for users, groups, roles, tenants, mapping rules and authorizations. Reads use the
// in-memory directory, which contains all acknowledged changes.
func (ih identityHandlers) register(h *contract.Handlers) {
	ih.registerUsers(h)
	ih.registerDisabledUsers(h)
	ih.registerSessions(h)
	ih.registerGroups(h)
	ih.registerRoles(h)
	ih.registerTenants(h)
	ih.registerMappingRules(h)
	ih.registerMemberships(h)
	ih.registerAuthorizations(h)
}

// searchPermitted searches the in-memory entries that the caller may read.
func searchPermitted[E, T any](
	ctx context.Context, a *API, all iter.Seq[E], id func(E) string, fields search.ListFields[E], r contract.SearchRequest,
	convert func(E) T,
) (contract.SearchQueryPageResponse, []T, error) {
	return searchInMemory(permittedEntries(ctx, a, all, id), id, fields, r, convert)
}

// permittedEntries returns the entries for which the caller may use the current operation. resourceID returns the id
// that authorizations refer to.
func permittedEntries[E any](ctx context.Context, a *API, all iter.Seq[E], resourceID func(E) string) iter.Seq[E] {
	request := requestInfoFrom(ctx)
	access, rule := a.cluster.Access(request.principal), identity.RuleOf(request.operation)
	return func(yield func(E) bool) {
		for e := range all {
			if (access == nil || access.Permits(rule, identity.Subject{ID: resourceID(e)})) && !yield(e) {
				return
			}
		}
	}
}

// sortableTime formats Unix milliseconds for search.ListFields, which sorts text.
func sortableTime(millis int64) string { return fmt.Sprintf("%019d", millis) }

// searchInMemory filters, sorts and pages entries and converts the results.
func searchInMemory[E, T any](
	all iter.Seq[E], id func(E) string, fields search.ListFields[E], r contract.SearchRequest, convert func(E) T,
) (page contract.SearchQueryPageResponse, items []T, err error) {
	result, err := search.List(all, id, fields, search.FromRequest(r))
	if err != nil {
		return page, nil, searchProblem(err)
	}
	items = make([]T, len(result.Items))
	for i, e := range result.Items {
		items[i] = convert(e)
	}
	return contract.SearchQueryPageResponse{TotalItems: result.Total, HasMoreTotalItems: result.More,
		StartCursor: contract.NonZero(result.Start), EndCursor: contract.NonZero(result.End)}, items, nil
}

// getDirectoryEntry authorizes the request and returns the entry with the given ID, or a 404 problem.
func getDirectoryEntry[E any](
	ctx context.Context, a *API, entity, id string, find func(*identity.Directory) *E,
) (*E, error) {
	if err := a.authorize(ctx, identity.Subject{ID: id}); err != nil {
		return nil, err
	}
	if e := find(a.cluster.Directory()); e != nil {
		return e, nil
	}
	return nil, describeNotFound(search.ErrNotFound, entity, id)
}

func (ih identityHandlers) registerUsers(h *contract.Handlers) {
	h.CreateUser = func(ctx context.Context, in *contract.CreateUserInput) (*contract.UserCreateResult, error) {
		user, err := ih.newUser(&in.Body)
		if err != nil {
			return nil, err
		}
		u, err := execute[*identity.User](ctx, ih.api, &globaltables.ChangeUser{Change: globaltables.Create, User: user})
		if err != nil {
			return nil, err
		}
		return (*contract.UserCreateResult)(toUser(u)), nil
	}
	h.CreateAdminUser = func(ctx context.Context, in *contract.CreateAdminUserInput) (*contract.UserCreateResult, error) {
		user, err := ih.newUser(&in.Body)
		if err != nil {
			return nil, err
		}
		u, err := execute[*identity.User](ctx, ih.api, &globaltables.CreateAdmin{User: user})
		if err != nil {
			return nil, err
		}
		return (*contract.UserCreateResult)(toUser(u)), nil
	}
	h.UpdateUser = func(ctx context.Context, in *contract.UpdateUserInput) (*contract.UserResult, error) {
		user := identity.User{Username: in.Username, Name: in.Body.Name.Value(), Email: in.Body.Email.Value()}
		if password := in.Body.Password.Value(); !isBlank(password) {
			var problem *Problem
			if user.Password, problem = ih.hashNewPassword("password", password); problem != nil {
				return nil, problem
			}
		}
		u, err := execute[*identity.User](ctx, ih.api, &globaltables.ChangeUser{Change: globaltables.Update, User: user})
		if err != nil {
			return nil, err
		}
		return toUser(u), nil
	}
	h.DeleteUser = func(ctx context.Context, in *contract.DeleteUserInput) error {
		_, err := execute[any](ctx, ih.api, &globaltables.ChangeUser{
			Change: globaltables.Delete,
			User:   identity.User{Username: in.Username},
		})
		return err
	}
	h.GetUser = func(ctx context.Context, in *contract.GetUserInput) (*contract.UserResult, error) {
		u, err := getDirectoryEntry(ctx, ih.api, "user", in.Username, func(d *identity.Directory) *identity.User {
			return d.User(in.Username)
		})
		if err != nil {
			return nil, err
		}
		return toUser(u), nil
	}
	fields := search.ListFields[*identity.User]{
		"username": func(u *identity.User) string { return u.Username },
		"name":     func(u *identity.User) string { return u.Name },
		"email":    func(u *identity.User) string { return u.Email },
	}
	h.SearchUsers = func(ctx context.Context, in *contract.SearchUsersInput) (*contract.UserSearchResult, error) {
		page, items, err := searchPermitted(ctx, ih.api, ih.api.cluster.Directory().Users(), fields["username"], fields,
			&in.Body,
			func(u *identity.User) contract.UserResult { return *toUser(u) })
		return &contract.UserSearchResult{Page: page, Items: items}, err
	}
}

// isBlank reports whether a password is empty or only white space. Such a password is never stored.
func isBlank(password string) bool { return strings.TrimSpace(password) == "" }

// hashNewPassword hashes a password that a caller has chosen, unless it is too short. field names it in the problem.
func (ih identityHandlers) hashNewPassword(field, password string) ([]byte, *Problem) {
	if least, found := ih.api.options.MinPasswordLength, utf8.RuneCountInString(password); found < least {
		return nil, problemf(http.StatusBadRequest, TitleInvalidArgument,
			"the %s must have at least %d characters, but has %d", field, least, found)
	}
	return identity.HashPassword(password), nil
}

func (ih identityHandlers) newUser(r *contract.UserRequest) (identity.User, error) {
	if isBlank(r.Password) {
		return identity.User{}, invalidField("password", "must not be blank")
	}
	hash, problem := ih.hashNewPassword("password", r.Password)
	if problem != nil {
		return identity.User{}, problem
	}
	return identity.User{Username: r.Username, Name: r.Name.Value(), Email: r.Email.Value(), Password: hash}, nil
}

func toUser(u *identity.User) *contract.UserResult {
	return &contract.UserResult{Username: u.Username, Name: contract.NonZero(u.Name), Email: contract.NonZero(u.Email)}
}
