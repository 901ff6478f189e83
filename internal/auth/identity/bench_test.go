package identity

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// BenchmarkAccess finds out what somebody may do, as each request does: an administrator, and somebody with 2,000 authorizations of his own.
func BenchmarkAccess(b *testing.B) {
	admin, many := Ref{IsUser, "admin"}, Ref{IsUser, "many"}
	changes := put(&Membership{admin, Ref{IsRole, Admin}})
	for i := range int64(2000) {
		changes = append(changes, Change{Entry: &Authorization{Key: 1000 + i, Owner: many, Resource: contract.ResourceTypeProcessDefinition, ID: fmt.Sprint(i),
			Permissions: []Permission{contract.PermissionTypeReadProcessInstance, contract.PermissionTypeReadProcessDefinition}}})
	}
	d := Defaults().With(changes...)
	for _, who := range []Ref{admin, many} {
		b.Run(who.ID, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				a := d.Access(d.Profile(Principal{Ref: who}), Checks{Authorizations: true})
				if !a.May(contract.PermissionTypeReadProcessInstance, contract.ResourceTypeProcessDefinition, "7") {
					b.Fatal("not allowed")
				}
			}
		})
	}
}
