package rest

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/rs/cors"
)

// corsOriginKey marks a request from an origin that AllowOrigins accepts.
type corsOriginKey struct{}

// CheckOrigins returns an error unless each origin is a scheme and host with an optional port.
func CheckOrigins(origins []string) error {
	for _, origin := range origins {
		u, err := url.Parse(origin)
		if err != nil || u.Host == "" || origin != u.Scheme+"://"+u.Host || strings.Contains(origin, "*") {
			return fmt.Errorf("expected a CORS origin such as https://app.example.com, without path or wildcard, found %q",
				origin)
		}
	}
	return nil
}

// AllowOrigins lets the scripts of web pages from the given origins call next (CORS). They authenticate with the
// Authorization header; session cookies stay restricted to the server's own origin.
func AllowOrigins(origins []string, next http.Handler) http.Handler {
	if len(origins) == 0 {
		return next
	}
	policy := cors.New(cors.Options{
		AllowedOrigins: origins,
		AllowedMethods: []string{"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"},
		AllowedHeaders: []string{"*"},
		ExposedHeaders: []string{"Content-Disposition", "Retry-After"},
		MaxAge:         600,
	})
	return policy.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if policy.OriginAllowed(r) {
			r = r.WithContext(context.WithValue(r.Context(), corsOriginKey{}, true))
		}
		next.ServeHTTP(w, r)
	}))
}
