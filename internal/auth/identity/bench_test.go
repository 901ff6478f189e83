package identity

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// BenchmarkAccess measures the per-request permission check for an administrator and for a user with 2,000
// authorizations.
func BenchmarkAccess(b *testing.B) {
	admin, many := Ref{TypeUser, "admin"}, Ref{TypeUser, "many"}
	changes := put(&Membership{admin, Ref{TypeRole, Admin}})
	for i := range int64(2000) {
		changes = append(changes, Change{
			Entry: &Authorization{
				Key:      1000 + i,
				Owner:    many,
				Resource: contract.ResourceTypeProcessDefinition,
				ID:       fmt.Sprint(i),
				Permissions: []Permission{contract.PermissionTypeReadProcessInstance,
					contract.PermissionTypeReadProcessDefinition},
			},
		})
	}
	d := Defaults().With(changes...)
	for _, caller := range []Ref{admin, many} {
		b.Run(caller.ID, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				a := d.Access(d.Profile(Principal{Ref: caller}), Checks{Authorizations: true})
				if !a.HasPermission(contract.PermissionTypeReadProcessInstance, contract.ResourceTypeProcessDefinition, "7") {
					b.Fatal("not allowed")
				}
			}
		})
	}
}
