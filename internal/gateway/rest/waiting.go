package rest

import (
	"bytes"
	"context"
	"net/http"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

const (
	// maxRequestTimeout caps the requestTimeout of long polls and of creations that await their result.
	maxRequestTimeout = time.Hour
	// deniedPollDelay is how long the poll of a caller who can get no job takes. An error would stop some clients'
	// workers for good, and an immediate response would make others poll in a busy loop.
	deniedPollDelay = time.Second
)

// capRequestTimeout caps a requestTimeout in milliseconds.
func capRequestTimeout(millis int64) int64 { return min(millis, maxRequestTimeout.Milliseconds()) }

// deliveryChecks checks the caller of a request again when its result is ready, because credentials and permissions
// can be revoked while a request waits. The checks need no hashing, signature verification or I/O.
type deliveryChecks struct{ api *API }

var activationRule = identity.RuleOf("activateJobs")

// canGetJobs reports whether the caller may work on the jobs of at least one process in at least one tenant.
func (d deliveryChecks) canGetJobs(ctx context.Context, cmd *engine.ActivateJobs) bool {
	access := d.api.cluster.Access(requestInfoFrom(ctx).principal)
	return access == nil || len(cmd.Tenants) > 0 && access.Permits(activationRule, identity.Subject{})
}

// deliverableJobs returns the activated jobs that the caller may still receive, and releases the others.
func (d deliveryChecks) deliverableJobs(
	ctx context.Context, jobs []engine.ActivatedJob,
) ([]engine.ActivatedJob, error) {
	if len(jobs) == 0 || !d.api.options.Protected {
		return jobs, nil
	}
	access, problem := d.currentAccess(ctx)
	if problem == nil {
		problem = d.checkTokenExpiry(ctx)
	}
	if problem != nil {
		d.api.cluster.ReturnJobs(jobs)
		return nil, problem
	}
	if access == nil {
		return jobs, nil
	}
	var permitted, forbidden []engine.ActivatedJob
	for _, j := range jobs {
		if access.HasTenant(j.TenantID) && access.Permits(activationRule, identity.Subject{ID: j.DefinitionID}) {
			permitted = append(permitted, j)
		} else {
			forbidden = append(forbidden, j)
		}
	}
	d.api.cluster.ReturnJobs(forbidden)
	return permitted, nil
}

// checkResultRecipient returns a problem if the caller may not receive the result of an awaited process instance any
// more. Its status is never 401 or 503, after which clients would start a second instance. A token may have expired
// meanwhile, because the caller cannot renew it for a running request.
func (d deliveryChecks) checkResultRecipient(ctx context.Context, created *engine.Created) error {
	if !d.api.options.Protected {
		return nil
	}
	access, problem := d.currentAccess(ctx)
	if problem == nil && (access == nil || access.HasTenant(created.Tenant) &&
		access.Permits(identity.RuleOf("createProcessInstance"), identity.Subject{ID: created.ProcessID})) {
		return nil
	}
	status, title, reason := http.StatusForbidden, TitleForbidden, "your credentials or permissions were revoked"
	if problem != nil && problem.Status == http.StatusServiceUnavailable {
		status, title, reason = http.StatusGatewayTimeout, string(engine.DeadlineExceeded), problem.Detail
	}
	return problemf(status, title, "the process instance %d has ended, but its result is withheld: %s",
		created.Key, reason)
}

// currentAccess returns the caller's current permissions, which are nil without access checks. It returns a problem if
// the caller is disabled, if its user, password, API token or session is gone, or if this node may have missed a
// revocation.
func (d deliveryChecks) currentAccess(ctx context.Context) (*identity.Access, *Problem) {
	a, r := d.api, requestInfoFrom(ctx)
	if err := a.cluster.DatabaseErr(); err != nil {
		return nil, unverifiableCaller(err)
	}
	var problem *Problem
	switch d := a.cluster.Directory(); {
	case ctx.Value(sessionKey{}) != nil:
		r.principal, _, problem = a.principalFromSession(ctx)
	case d == r.directory:
	case r.principal.APITokenID != "":
		if d.APIToken(r.principal.APITokenID) == nil {
			problem = a.unauthorized("the API token was revoked while the request was waiting")
		}
	case r.claims != nil: // the mapping rules may have changed
		r.principal, _, problem = a.principalFromClaims(r.claims, false)
	case r.principal.Type == identity.TypeUser:
		before, now := r.directory.User(r.principal.ID), d.User(r.principal.ID)
		if before == nil || now == nil || !bytes.Equal(before.Password, now.Password) {
			problem = a.unauthorized("the user was deleted or the password was changed while the request was waiting")
		}
	}
	if problem == nil {
		problem = identityHandlers{a}.rejectDisabled(r.principal)
	}
	if problem != nil {
		return nil, problem
	}
	return a.cluster.Access(r.principal), nil
}

// checkTokenExpiry returns a problem if the request has a bearer token that has expired.
func (d deliveryChecks) checkTokenExpiry(ctx context.Context) *Problem {
	if claims := requestInfoFrom(ctx).claims; claims != nil && ctx.Value(sessionKey{}) == nil {
		if err := d.api.options.Provider.CheckTimes(claims); err != nil {
			return d.api.unauthorized("the token is invalid: " + err.Error())
		}
	}
	return apiTokens(d).checkExpiry(d.api.cluster.Directory().APIToken(requestInfoFrom(ctx).principal.APITokenID))
}
