package rest

import (
	"cmp"
	"errors"
	"net/http"
	"strings"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

const physicalTenantsPath = "/physical-tenants/"

// StripPhysicalTenant serves /v2 and /mcp below /physical-tenants/default too, and rejects other physical tenants.
func StripPhysicalTenant(next http.Handler) http.Handler {
	stripped := http.StripPrefix(physicalTenantsPath+local.PhysicalTenant, next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		below, hasPrefix := strings.CutPrefix(r.URL.Path, physicalTenantsPath)
		if !hasPrefix {
			next.ServeHTTP(w, r)
			return
		}
		id, path, _ := strings.Cut(below, "/")
		err := local.CheckPhysicalTenant(id)
		if err == nil && !strings.HasPrefix(path, "v2/") && !strings.HasPrefix(path, "mcp/") {
			err = errors.New("only /v2 and /mcp are served below a physical tenant")
		}
		if err != nil {
			setSecurityHeaders(w.Header())
			WriteProblem(w, r, problemf(http.StatusNotFound, TitleNotFound, "%v", err))
			return
		}
		stripped.ServeHTTP(w, r)
	})
}

// checkPhysicalTenant returns a 404 problem if id is not empty and names an unknown physical tenant.
func checkPhysicalTenant(id contract.Opt[string]) error {
	if err := local.CheckPhysicalTenant(cmp.Or(id.Value(), local.PhysicalTenant)); err != nil {
		return problemf(http.StatusNotFound, TitleNotFound, "%v", err)
	}
	return nil
}
