package engine

import (
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/quota"
)

// While any owner has a quota of active instances, each new root process instance counts against its tenant and its
// creator until it ends. Only commands are refused: timers and thrown signals have no caller that could retry.

// QuotaOwner returns the owner for a caller's quotas. It is empty for anonymous callers and built-in components.
func QuotaOwner(p identity.Principal) quota.Owner {
	switch {
	case p.ID == "" || p.Role != "":
		return ""
	case p.Type == identity.TypeClient:
		return quota.Client(p.ID)
	}
	return quota.User(p.ID)
}

// creatorOf returns the owner against which the instances that a call starts count, or "".
func creatorOf(tx *Tx, call Call) quota.Owner {
	if !tx.engine.countsInstances {
		return ""
	}
	return QuotaOwner(call.Caller.Principal)
}

func instanceOwners(tenant string, creator quota.Owner) []quota.Owner {
	if creator == "" {
		return []quota.Owner{quota.Tenant(tenant)}
	}
	return []quota.Owner{quota.Tenant(tenant), creator}
}

// countRootInstance counts a new root process instance, if instances are counted.
func countRootInstance(tx *Tx, p *state.Process) {
	if p.IsCounted = tx.engine.countsInstances; p.IsCounted {
		tx.State.Quotas.AddUsage(quota.ActiveInstances, instanceOwners(p.Tenant, p.Creator), 1)
	}
}

// uncountInstance reverses countRootInstance, even if the quotas have been removed since.
func uncountInstance(tx *Tx, p *state.Process) {
	if p.IsCounted {
		tx.State.Quotas.AddUsage(quota.ActiveInstances, instanceOwners(p.Tenant, p.Creator), -1)
	}
}

// checkInstanceQuota rejects a command that would start an instance if the tenant or the creator has used up this
// partition's share of its quota. Equal shares need no coordination between partitions.
func checkInstanceQuota(tx *Tx, tenant string, creator quota.Owner) *Rejection {
	if !tx.engine.countsInstances {
		return nil
	}
	routing := tx.Routing()
	partitions := int64(routing.LastCreating - routing.First + 1)
	for _, owner := range instanceOwners(tenant, creator) {
		limit := tx.engine.opts.Quotas.Limit(quota.ActiveInstances, owner)
		if limit > 0 && tx.State.Quotas.Usage(quota.ActiveInstances, owner) > (limit-1)/partitions {
			return RejectForQuota(&quota.Refusal{Kind: quota.ActiveInstances, Owner: owner, Limit: limit})
		}
	}
	return nil
}

// checkMessageQuota applies checkInstanceQuota to a message that starts an instance and continues none.
func checkMessageQuota(tx *Tx, m *state.Message) *Rejection {
	r := checkInstanceQuota(tx, m.Tenant, m.Creator)
	if r == nil || !canStart(tx, m) || len(tx.State.Subscriptions.IdlePerProcess(m)) > 0 {
		return nil
	}
	return r
}

// checkSignalQuota applies checkInstanceQuota to a signal that starts an instance and continues none. With several
// partitions it accepts every signal, because an instance on another partition may be waiting for it.
func checkSignalQuota(tx *Tx, name, tenant string, creator quota.Owner) *Rejection {
	r := checkInstanceQuota(tx, tenant, creator)
	if r == nil || tx.Routing().Partitions > 1 {
		return nil
	}
	subs := tx.State.Subscriptions.Signals(tenant, name, state.SignalSub{}, MaxChunk)
	isWaiting := func(s *state.SignalSub) bool { return s.Instance != 0 }
	if len(subs) == 0 || len(subs) == MaxChunk || slices.ContainsFunc(subs, isWaiting) {
		return nil
	}
	return r
}
