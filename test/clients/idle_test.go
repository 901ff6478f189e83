//go:build integration

package clients

import (
	"net/http"
	"strings"

	"github.com/tutti-io/tutti"
)

// idleBeforeReads delays each read until the cluster is idle. A published message reaches an instance on another
// partition only after the response, and the client scripts check its effect without polling.
func idleBeforeReads(c *tutti.Cluster) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet || strings.HasSuffix(r.URL.Path, "/search") {
			if _, err := c.WaitIdle(r.Context()); err != nil {
				http.Error(w, err.Error(), http.StatusInternalServerError)
				return
			}
		}
		c.Handler().ServeHTTP(w, r)
	})
}
