package identity

import (
	"fmt"
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// put is a change that adds an entry.
func put(entries ...Entry) (changes []Change) {
	for _, e := range entries {
		changes = append(changes, Change{Entry: e})
	}
	return changes
}

// TestAccessComesThroughWhateverOneIsIn gives a permission to each kind of owner around a user and a client.
func TestAccessComesThroughWhateverOneIsIn(t *testing.T) {
	ada, bot := Ref{IsUser, "ada"}, Ref{IsClient, "bot"}
	crew, clerk, rule, red := Ref{IsGroup, "crew"}, Ref{IsRole, "clerk"}, Ref{IsMappingRule, "ops"}, Ref{IsTenant, "red"}
	grant := func(key int64, owner Ref, process string) *Authorization {
		return &Authorization{Key: key, Owner: owner, Resource: contract.ResourceTypeProcessDefinition, ID: process,
			Permissions: []Permission{contract.PermissionTypeReadProcessInstance}}
	}
	d := new(Directory).With(put(
		grant(1, ada, "own"), grant(2, crew, "of-group"), grant(3, clerk, "of-role"), grant(4, rule, "of-rule"), grant(5, bot, "of-client"),
		&Membership{ada, crew}, &Membership{crew, clerk}, &Membership{clerk, red}, &Membership{rule, crew})...)

	for _, c := range []struct {
		who     Principal
		tenants []string
		may     []string
	}{
		{Principal{Ref: ada}, []string{"red"}, []string{"of-group", "of-role", "own"}},
		{Principal{Ref: bot}, nil, []string{"of-client"}},
		{Principal{Ref: bot, Rules: []string{"ops"}}, []string{"red"}, []string{"of-client", "of-group", "of-role", "of-rule"}},
		{Principal{Ref: ada, Groups: &[]string{}}, nil, []string{"own"}}, // the token says that there are none
		{Principal{Ref: Ref{IsUser, "eve"}}, nil, nil},
	} {
		p := d.Profile(c.who)
		all, ids := d.Access(p, Checks{Authorizations: true}).Which(contract.PermissionTypeReadProcessInstance, contract.ResourceTypeProcessDefinition)
		if all || !slices.Equal(ids, c.may) || !slices.Equal(p.Tenants, c.tenants) {
			t.Errorf("%v %v: all %t, %v in %v, want %v in %v", c.who.Ref, c.who.Rules, all, ids, p.Tenants, c.may, c.tenants)
		}
		for _, id := range []string{"own", "of-group", "of-role", "of-rule", "of-client", All, ""} {
			if got := d.Access(p, Checks{Authorizations: true}).May(contract.PermissionTypeReadProcessInstance, contract.ResourceTypeProcessDefinition, id); got != slices.Contains(c.may, id) {
				t.Errorf("%v may see %q: %t", c.who.Ref, id, got)
			}
		}
	}
}

// TestADirectoryNeverChanges changes one, and looks at the one before.
func TestADirectoryNeverChanges(t *testing.T) {
	before := Defaults()
	for i := range 1000 {
		user := &User{Username: fmt.Sprint("user", i)}
		member := &Membership{Ref{IsUser, user.Username}, Ref{IsRole, Admin}}
		after := before.With(put(user, member)...)
		if before.User(user.Username) != nil || len(before.Places(member.Member, "")) != 0 || after.User(user.Username) == nil || !after.IsMember(member.Member, member.Body) {
			t.Fatalf("change %d shows in the directory before it, or not in the one after", i)
		}
		before = after
	}
	if n := len(before.Members(Ref{IsRole, Admin}, IsUser)); n != 1000 {
		t.Errorf("%d administrators, want 1000", n)
	}
	if n := len(Defaults().Members(Ref{IsRole, Admin}, "")); n != 0 {
		t.Errorf("the default directory has %d administrators", n)
	}
}

// TestRowsReadBack writes each kind of entry as a row.
func TestRowsReadBack(t *testing.T) {
	for _, e := range []Entry{
		&User{"ada", "Ada", "ada@example.com", []byte("hash")}, &Body{Ref{IsRole, "clerk"}, "Clerk", "Does it"}, &MappingRule{"ops", "Ops", "team", "ops"},
		&Membership{Ref{IsUser, "ada"}, Ref{IsRole, "clerk"}}, &Authorization{7, Ref{IsUser, "ada"}, contract.ResourceTypeMessage, All, "", []Permission{"READ"}},
	} {
		got, err := Read(RowID(e), codec.Encode(e))
		if fmt.Sprint(got) != fmt.Sprint(e) || err != nil {
			t.Errorf("%v reads back as %v, %v", e, got, err)
		}
	}
	if _, err := Read([]byte{99}, nil); err == nil {
		t.Error("a row of an unknown kind was read")
	}
}

// TestPermissionsAreThoseOfTheContract counts the pairs that are documented, and looks for what the API would not accept.
func TestPermissionsAreThoseOfTheContract(t *testing.T) {
	pairs := 0
	for _, r := range Resources() {
		for _, p := range Permissions(r) {
			if pairs++; !r.Valid() || !p.Valid() {
				t.Errorf("%s %s is not in the contract", r, p)
			}
		}
	}
	if pairs != 81 {
		t.Errorf("%d pairs of resource and permission, want 81", pairs)
	}
	admin := Defaults().Access(Defaults().Profile(Principal{Ref: Ref{IsRole, Admin}}), Checks{Authorizations: true})
	for _, r := range Resources() {
		for _, p := range Permissions(r) {
			if !admin.May(p, r, "anything") {
				t.Errorf("the role admin may not %s %s", p, r)
			}
		}
	}
}

// TestPasswords tells the right one from wrong ones, however long they are.
func TestPasswords(t *testing.T) {
	long := fmt.Sprintf("%0100d", 0)
	for _, p := range []string{"secret", long} {
		hash := HashPassword(p)
		if !IsPassword(hash, p) || IsPassword(hash, p+"x") {
			t.Errorf("a password of %d bytes is not told from a longer one", len(p))
		}
	}
}
