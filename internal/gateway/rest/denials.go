package rest

import (
	"context"
	"log/slog"
	"net/http"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

// Limits on audited denials, each of which causes a disk write.
const (
	maxDenials          = 600 // per denialWindow
	maxDenialsPerCaller = 60  // per denialWindow
	denialWindow        = time.Minute
)

// denialLimiter rate-limits audit entries for denied requests, so that a caller cannot fill the disk.
type denialLimiter struct {
	now      func() time.Time
	mu       sync.Mutex
	since    time.Time
	total    int
	byCaller map[identity.Ref]int
	dropped  int // denials not audited in this window
}

// allow reports whether a denial may be audited. At the start of a window it also returns the number dropped in the
// previous one.
func (r *denialLimiter) allow(principal identity.Ref) (keep bool, missed int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if now := r.now(); now.Sub(r.since) >= denialWindow {
		missed = r.dropped
		r.since, r.total, r.dropped, r.byCaller = now, 0, 0, map[identity.Ref]int{}
	}
	if r.total >= maxDenials || r.byCaller[principal] >= maxDenialsPerCaller {
		r.dropped++
		return false, missed
	}
	r.total++
	r.byCaller[principal]++
	return true, missed
}

// mayAuditDenial reports whether the rate limit allows an audit entry for another denial.
func (a *API) mayAuditDenial(principal identity.Principal) bool {
	keep, missed := a.denials.allow(principal.Ref)
	if missed > 0 {
		a.options.Logger.Warn("Some denied requests were not audited because of the rate limit.", "missing", missed)
	}
	return keep
}

var lastPathParamPattern = regexp.MustCompile(`.*\{(\w+)\}`)

// auditDenial records in the audit log that the gateway denied an operation. The engine audits its own denials.
func (a *API) auditDenial(op *contract.Operation, r *http.Request, principal identity.Principal) {
	if local.ToolCallFrom(r.Context()).StartDefinition != 0 { // a process tool is audited as a creation
		op = contract.ByID("createProcessInstance")
	}
	if principal.ID == "" || !audit.IsAudited(op.ID) || !a.mayAuditDenial(principal) {
		return
	}
	cmd := &audit.RecordDenial{Operation: op.ID}
	if names := lastPathParamPattern.FindStringSubmatch(op.Path); names != nil {
		entity := r.PathValue(names[1])
		cmd.Entity = strings.ToValidUTF8(entity[:min(len(entity), 256)], "")
	}
	ctx, cancel := context.WithTimeout(r.Context(), a.options.RequestTimeout)
	defer cancel()
	if _, err := a.cluster.Execute(ctx, principal, cmd); err != nil {
		a.options.Logger.LogAttrs(ctx, slog.LevelWarn, "A denied request could not be written to the audit log.",
			slog.String("operation", op.ID), slog.String("caller", principal.Ref.String()), slog.Any("error", err))
	}
}
