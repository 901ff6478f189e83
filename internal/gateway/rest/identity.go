package rest

import (
	"context"
	"iter"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// identities are the operations on people, programs, and what they may do. Commands go the way of all commands; everything else is answered
// from the directory in memory, which has what was acknowledged.
func (a *API) identities(h *contract.Handlers) {
	a.users(h)
	a.groups(h)
	a.roles(h)
	a.tenants(h)
	a.mappingRules(h)
	a.members(h)
	a.authorizations(h)
}

// listed searches what the directory holds, as far as the caller may see it.
func listed[E, T any](ctx context.Context, a *API, all iter.Seq[E], id func(E) string, fields search.Texts[E], r contract.SearchRequest, show func(E) T) (contract.SearchQueryPageResponse, []T, error) {
	request := requestOf(ctx)
	access, rule := a.cluster.Access(request.who), identity.RuleOf(request.operation)
	if access == nil {
		return searched(all, id, fields, r, show)
	}
	return searched(func(yield func(E) bool) {
		for e := range all {
			if access.Permits(rule, identity.Subject{ID: id(e)}) && !yield(e) {
				return
			}
		}
	}, id, fields, r, show)
}

// searched searches a list and shows what it finds.
func searched[E, T any](all iter.Seq[E], id func(E) string, fields search.Texts[E], r contract.SearchRequest, show func(E) T) (page contract.SearchQueryPageResponse, items []T, err error) {
	result, err := search.List(all, id, fields, search.FromRequest(r))
	if err != nil {
		return page, nil, searchProblem(err)
	}
	items = make([]T, len(result.Items))
	for i, e := range result.Items {
		items[i] = show(e)
	}
	return contract.SearchQueryPageResponse{TotalItems: result.Total, HasMoreTotalItems: result.More,
		StartCursor: contract.NonZero(result.Start), EndCursor: contract.NonZero(result.End)}, items, nil
}

// named finds an entry of the directory by its id, if the caller may see it.
func named[E any](ctx context.Context, a *API, what, id string, find func(*identity.Directory) *E) (*E, error) {
	if err := a.may(ctx, identity.Subject{ID: id}); err != nil {
		return nil, err
	}
	if e := find(a.cluster.Directory()); e != nil {
		return e, nil
	}
	return nil, orMissing(search.ErrNotFound, what, id)
}

func (a *API) users(h *contract.Handlers) {
	h.CreateUser = func(ctx context.Context, in *contract.CreateUserInput) (*contract.UserCreateResult, error) {
		user, err := newUser(&in.Body)
		if err != nil {
			return nil, err
		}
		u, err := do[*identity.User](ctx, a, &globaltables.ChangeUser{Change: globaltables.Create, User: user})
		if err != nil {
			return nil, err
		}
		return (*contract.UserCreateResult)(showUser(u)), nil
	}
	h.CreateAdminUser = func(ctx context.Context, in *contract.CreateAdminUserInput) (*contract.UserCreateResult, error) {
		user, err := newUser(&in.Body)
		if err != nil {
			return nil, err
		}
		u, err := do[*identity.User](ctx, a, &globaltables.CreateAdmin{User: user})
		if err != nil {
			return nil, err
		}
		return (*contract.UserCreateResult)(showUser(u)), nil
	}
	h.UpdateUser = func(ctx context.Context, in *contract.UpdateUserInput) (*contract.UserResult, error) {
		user := identity.User{Username: in.Username, Name: in.Body.Name.Value(), Email: in.Body.Email.Value()}
		if password := in.Body.Password.Value(); password != "" {
			user.Password = identity.HashPassword(password)
		}
		u, err := do[*identity.User](ctx, a, &globaltables.ChangeUser{Change: globaltables.Update, User: user})
		if err != nil {
			return nil, err
		}
		return showUser(u), nil
	}
	h.DeleteUser = func(ctx context.Context, in *contract.DeleteUserInput) error {
		_, err := do[any](ctx, a, &globaltables.ChangeUser{Change: globaltables.Delete, User: identity.User{Username: in.Username}})
		return err
	}
	h.GetUser = func(ctx context.Context, in *contract.GetUserInput) (*contract.UserResult, error) {
		u, err := named(ctx, a, "user", in.Username, func(d *identity.Directory) *identity.User { return d.User(in.Username) })
		if err != nil {
			return nil, err
		}
		return showUser(u), nil
	}
	fields := search.Texts[*identity.User]{
		"username": func(u *identity.User) string { return u.Username },
		"name":     func(u *identity.User) string { return u.Name },
		"email":    func(u *identity.User) string { return u.Email },
	}
	h.SearchUsers = func(ctx context.Context, in *contract.SearchUsersInput) (*contract.UserSearchResult, error) {
		page, items, err := listed(ctx, a, a.cluster.Directory().Users(), fields["username"], fields, &in.Body,
			func(u *identity.User) contract.UserResult { return *showUser(u) })
		return &contract.UserSearchResult{Page: page, Items: items}, err
	}
}

func newUser(r *contract.UserRequest) (identity.User, error) {
	if r.Password == "" {
		return identity.User{}, invalid("password", "must not be empty")
	}
	return identity.User{Username: r.Username, Name: r.Name.Value(), Email: r.Email.Value(), Password: identity.HashPassword(r.Password)}, nil
}

func showUser(u *identity.User) *contract.UserResult {
	return &contract.UserResult{Username: u.Username, Name: contract.NonZero(u.Name), Email: contract.NonZero(u.Email)}
}
