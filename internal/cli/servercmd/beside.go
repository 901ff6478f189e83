package servercmd

import (
	"net/http"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/gateway/docsite"
	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/gateway/mcp"
	"github.com/tutti-io/tutti/internal/gateway/rest"
)

// withMore puts beside the API what only this program has: the documentation, the webhooks of models if there are connectors, and the tools for
// assistants, unless nobody wants them. All else is for the API as it came: a mux would send clients from a path that is none to another.
func withMore(cfg config.Config, api http.Handler, connectors *connector.Connectors, build management.Build) http.Handler {
	beside := http.NewServeMux()
	beside.Handle(docsite.Path, docsite.NewHandler())
	if connectors != nil {
		beside.Handle(connector.Path, rest.Protect(hosts(cfg), connectors.Webhooks()))
	}
	if cfg.MCP {
		beside.Handle(mcp.Path, rest.Protect(hosts(cfg), mcp.NewHandler(api, build.Version)))
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, pattern := beside.Handler(r); pattern != "" {
			beside.ServeHTTP(w, r)
			return
		}
		api.ServeHTTP(w, r)
	})
}
