package cluster

import (
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
)

// The names are crafted to resemble the cache keys of other callers.
func TestCallerKeysDoNotCollide(t *testing.T) {
	user := func(id string) identity.Ref { return identity.Ref{Type: identity.TypeUser, ID: id} }
	seen := map[string]identity.Principal{}
	for _, principal := range []identity.Principal{
		{},
		{Ref: user("bo")},
		{Ref: identity.Ref{Type: identity.TypeClient, ID: "bo"}},
		{Ref: user("bo"), Rules: []string{"ops"}},
		{Ref: user(`bo"r"ops`)},
		{Ref: user("bo"), Groups: &[]string{}},
		{Ref: user("bo"), Groups: &[]string{"ops"}},
		{Ref: user(`bo"g"ops`)},
		{Ref: user("bo"), Groups: &[]string{"o", "ps"}},
		{Ref: user("bo"), Rules: []string{"ops"}, Groups: &[]string{}},
		{Ref: user("bo"), Rules: []string{`ops"g`}},
		{Ref: user("bo\x00ops")},
	} {
		key := callerKey(principal)
		if other, taken := seen[key]; taken {
			t.Errorf("%+v has the same key as %+v", principal, other)
		}
		seen[key] = principal
	}
}
