package engine

import (
	"slices"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/quota"
)

// While any owner has a quota of active instances, each new root process instance counts against its tenant and its
// creator until it ends. Only commands are refused: timers and throw events have no caller that could retry.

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
	return checkShares(tx, tenant, creator, 1)
}

// checkShares rejects a command if the tenant or the creator has used a number of shares on this partition.
func checkShares(tx *Tx, tenant string, creator quota.Owner, shares int64) *Rejection {
	if !tx.engine.countsInstances {
		return nil
	}
	routing := tx.Routing()
	partitions := int64(routing.LastCreating - routing.First + 1)
	for _, owner := range instanceOwners(tenant, creator) {
		limit := tx.engine.opts.Quotas.Limit(quota.ActiveInstances, owner)
		share := (limit-1)/partitions + 1
		if limit > 0 && tx.State.Quotas.Usage(quota.ActiveInstances, owner)/shares >= share {
			return RejectForQuota(&quota.Refusal{Kind: quota.ActiveInstances, Owner: owner, Limit: limit})
		}
	}
	return nil
}

// checkMessageQuota applies the quota of active instances to a message that starts an instance and continues none.
func checkMessageQuota(tx *Tx, m *state.Message) *Rejection {
	r := checkInstanceQuota(tx, m.Tenant, m.Creator)
	if r == nil || !canStart(tx, m) || len(tx.State.Subscriptions.IdlePerProcess(m)) > 0 {
		return nil
	}
	return r
}

// checkSignalQuota applies the quota of active instances to a signal that starts an instance and continues none on this
// partition. An instance on another partition may be waiting for it, so it may then use twice the share.
func checkSignalQuota(tx *Tx, name, tenant string, creator quota.Owner) *Rejection {
	r := checkInstanceQuota(tx, tenant, creator)
	if r == nil {
		return nil
	}
	subs := tx.State.Subscriptions.Signals(tenant, name, state.SignalSub{}, MaxChunk)
	isStart := func(s *state.SignalSub) bool { return s.Instance == 0 }
	isWaiting := func(s *state.SignalSub) bool { return s.Instance != 0 }
	switch {
	case !slices.ContainsFunc(subs, isStart) || slices.ContainsFunc(subs, isWaiting):
		return nil
	case tx.Routing().Partitions > 1:
		return checkShares(tx, tenant, creator, 2)
	}
	return r
}
