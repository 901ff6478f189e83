package servercmd

import (
	"net/http"
	"strings"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/gateway/docsite"
	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/gateway/mcp"
	"github.com/tutti-io/tutti/internal/gateway/rest"
)

// withExtraRoutes adds the documentation, connector webhooks and MCP server to api. Other requests bypass the mux,
// which would redirect unclean paths instead of letting the API return 404.
func withExtraRoutes(cfg config.Config, api, webhooks http.Handler, build management.Build) http.Handler {
	mux := http.NewServeMux()
	mux.Handle(docsite.Path, docsite.NewHandler())
	mux.Handle(strings.TrimSuffix(docsite.Path, "/"), docsite.NewHandler()) // the mux would redirect without the base path
	if webhooks != nil {
		mux.Handle(connector.Path, webhooks)
	}
	if cfg.MCP {
		mux.Handle(mcp.Path, rest.Protect(allowedHosts(cfg), mcp.NewHandler(api, build.Version)))
		mux.Handle(mcp.ProcessesPath, rest.Protect(allowedHosts(cfg), mcp.NewProcessesHandler(api, build.Version)))
	}
	return rest.StripPhysicalTenant(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, rest.Base+"/") { // a lookup that fails is slow
			if _, pattern := mux.Handler(r); pattern != "" {
				mux.ServeHTTP(w, r)
				return
			}
		}
		api.ServeHTTP(w, r)
	}))
}
