package rest

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

// BenchmarkRights asks for a process instance and for a page of them as an administrator, and as somebody with 2,000 processes of his own.
func BenchmarkRights(b *testing.B) {
	s := open(b, cluster.Options{Checks: identity.Checks{Authorizations: true}}, APIOptions{Protected: true})
	hash := identity.HashPassword("secret")
	many := identity.Ref{Type: identity.TypeUser, ID: "many"}
	entries := []identity.Entry{&identity.User{Username: "ada", Password: hash}, &identity.User{Username: "many", Password: hash},
		&identity.Membership{Member: identity.Ref{Type: identity.TypeUser, ID: "ada"}, Container: identity.Ref{Type: identity.TypeRole, ID: identity.Admin}}}
	for i := range 2000 {
		entries = append(entries, &identity.Authorization{Owner: many, Resource: contract.ResourceTypeProcessDefinition, ID: fmt.Sprint("p", i),
			Permissions: []identity.Permission{"READ_PROCESS_INSTANCE"}})
	}
	if _, err := s.cluster.Execute(b.Context(), identity.Principal{}, &globaltables.SeedIdentity{Entries: entries}); err != nil {
		b.Fatal(err)
	}
	api := NewAPI(s.cluster, APIOptions{Protected: true})
	server := New(Options{Handlers: api.Handlers(), Around: api.Around})
	for _, who := range []string{"ada", "many"} {
		b.Run(who, func(b *testing.B) {
			for b.Loop() {
				r, err := http.NewRequest("POST", Base+"/process-instances/search", nil)
				if err != nil {
					b.Fatal(err)
				}
				r.SetBasicAuth(who, "secret")
				server.ServeHTTP(discarded{}, r)
			}
		})
	}
}

// discarded is an answer that nobody reads.
type discarded struct{}

func (discarded) Header() http.Header         { return http.Header{} }
func (discarded) Write(b []byte) (int, error) { return len(b), nil }
func (discarded) WriteHeader(int)             {}
