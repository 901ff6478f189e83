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
)

// What refusals may cost, as each is an entry in the audit log and a write to the disk.
const (
	maxRefusals   = 600 // in a refusalSpan
	maxRefusalsOf = 60  // of one caller
	refusalSpan   = time.Minute
)

// refusals counts those of the last minute, so that nobody fills the disk by being refused.
type refusals struct {
	now    func() time.Time
	mu     sync.Mutex
	since  time.Time
	all    int
	of     map[identity.Ref]int
	missed int // not kept
}

// take tells whether one more of a caller may be kept, and how many of the minute before were not.
func (r *refusals) take(who identity.Ref) (keep bool, missed int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if now := r.now(); now.Sub(r.since) >= refusalSpan {
		missed = r.missed
		r.since, r.all, r.missed, r.of = now, 0, 0, map[identity.Ref]int{}
	}
	if r.all >= maxRefusals || r.of[who] >= maxRefusalsOf {
		r.missed++
		return false, missed
	}
	r.all++
	r.of[who]++
	return true, missed
}

var lastParameter = regexp.MustCompile(`.*\{(\w+)\}`)

// keepRefusal puts into the audit log that somebody may not use an operation with anything. What is refused later the engine keeps itself.
func (a *API) keepRefusal(op *contract.Operation, r *http.Request, who identity.Principal) {
	if who.ID == "" || !audit.IsAudited(op.ID) {
		return
	}
	keep, missed := a.refusals.take(who.Ref)
	if missed > 0 {
		a.o.Logger.Warn("Refusals came too fast to be kept in the audit log, all of them.", "missing", missed)
	}
	if !keep {
		return
	}
	cmd := &audit.RecordDenial{Operation: op.ID}
	if names := lastParameter.FindStringSubmatch(op.Path); names != nil {
		entity := r.PathValue(names[1])
		cmd.Entity = strings.ToValidUTF8(entity[:min(len(entity), 256)], "")
	}
	ctx, cancel := context.WithTimeout(r.Context(), a.o.RequestTimeout)
	defer cancel()
	if _, err := a.cluster.Execute(ctx, who, cmd); err != nil {
		a.o.Logger.LogAttrs(ctx, slog.LevelWarn, "A refusal is not in the audit log.", slog.String("operation", op.ID), slog.String("who", who.Ref.String()), slog.Any("error", err))
	}
}
