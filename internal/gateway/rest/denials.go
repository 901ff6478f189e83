package rest

import (
	"context"
	"log/slog"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

// sharedDenialLimiter limits the audited denials of all requests to this node.
type sharedDenialLimiter struct {
	mu      sync.Mutex
	limiter audit.DenialLimiter
}

// mayAuditDenial reports whether the rate limit allows an audit entry for another denial.
func (a *API) mayAuditDenial(principal identity.Principal) bool {
	a.denials.mu.Lock()
	keep, missed := a.denials.limiter.Allow(principal.Ref, time.Now().UnixMilli())
	a.denials.mu.Unlock()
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
		key, err := strconv.ParseInt(entity, 10, 64)
		if number := engine.PartitionOf(key); err == nil && strings.HasSuffix(names[1], "Key") &&
			number >= 1 && number <= a.cluster.PartitionCount() {
			cmd.Key = key
		}
	}
	ctx, cancel := context.WithTimeout(r.Context(), a.options.RequestTimeout)
	defer cancel()
	if _, err := a.cluster.Execute(ctx, principal, cmd); err != nil {
		a.options.Logger.LogAttrs(ctx, slog.LevelWarn, "A denied request could not be written to the audit log.",
			slog.String("operation", op.ID), slog.String("caller", principal.Ref.String()), slog.Any("error", err))
	}
}
