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

// BenchmarkAuthorizedSearch compares an administrator with a user who has 2,000 per-process authorizations.
func BenchmarkAuthorizedSearch(b *testing.B) {
	s := open(b, cluster.Options{Checks: identity.Checks{Authorizations: true}}, APIOptions{Protected: true})
	hash := identity.HashPassword("secret")
	many := identity.Ref{Type: identity.TypeUser, ID: "many"}
	entries := []identity.Entry{&identity.User{Username: "ada", Password: hash},
		&identity.User{Username: "many", Password: hash},
		&identity.Membership{
			Member:    identity.Ref{Type: identity.TypeUser, ID: "ada"},
			Container: identity.Ref{Type: identity.TypeRole, ID: identity.Admin},
		}}
	for i := range 2000 {
		entries = append(entries, &identity.Authorization{
			Owner:       many,
			Resource:    contract.ResourceTypeProcessDefinition,
			ID:          fmt.Sprint("p", i),
			Permissions: []identity.Permission{"READ_PROCESS_INSTANCE"},
		})
	}
	if _, err := s.cluster.Execute(b.Context(), identity.Principal{},
		&globaltables.SeedIdentity{Entries: entries}); err != nil {
		b.Fatal(err)
	}
	api := NewAPI(s.cluster, APIOptions{Protected: true})
	server := New(Options{Handlers: api.Handlers(), Middleware: api.Authenticate})
	for _, principal := range []string{"ada", "many"} {
		b.Run(principal, func(b *testing.B) {
			for b.Loop() {
				r, err := http.NewRequest("POST", Base+"/process-instances/search", nil)
				if err != nil {
					b.Fatal(err)
				}
				r.SetBasicAuth(principal, "secret")
				server.ServeHTTP(discardWriter{}, r)
			}
		})
	}
}

// discardWriter is a response writer that drops its output.
type discardWriter struct{}

func (discardWriter) Header() http.Header         { return http.Header{} }
func (discardWriter) Write(b []byte) (int, error) { return len(b), nil }
func (discardWriter) WriteHeader(int)             {}
