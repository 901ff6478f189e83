package rest

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

// clusterStatusHandlers serves the status, topology and leader balance below /cluster/v2.
type clusterStatusHandlers struct {
	api           *API
	rebalances    atomic.Int64 // counts the rebalances since the start
	lastRebalance atomic.Pointer[contract.ClusterCompletedRebalance]
}

func (c *clusterStatusHandlers) register(h *contract.Handlers) {
	h.GetClusterStatus = c.status
	h.GetClusterUpgradeStatus = c.upgradeStatus
	h.GetClusterTopology = c.topology
	h.TriggerClusterRebalance = c.rebalance
	h.GetClusterRebalance = func(
		_ context.Context, _ *contract.GetClusterRebalanceInput,
	) (*contract.ClusterBalanceResponse, error) {
		return c.balance(), nil
	}
	h.CancelClusterRebalance = func(
		_ context.Context, _ *contract.CancelClusterRebalanceInput,
	) (*contract.RebalanceCancellationResponse, error) {
		return &contract.RebalanceCancellationResponse{}, nil // a rebalance never outlasts its request
	}
}

func (c *clusterStatusHandlers) status(
	ctx context.Context, _ *contract.GetClusterStatusInput,
) (*contract.WithStatus[contract.ClusterStatusResponse], error) {
	code, status := http.StatusOK, healthOf(c.api.cluster.Partitions(), c.api.cluster.Err())
	switch {
	case status == contract.ClusterStatusStatusDown:
		code = http.StatusServiceUnavailable
	case c.api.options.Maintenance.State().Recovering,
		slices.ContainsFunc(c.api.cluster.Leaders(), func(l cluster.Leader) bool { return l.Current == cluster.NoLeader }),
		slices.ContainsFunc(c.api.cluster.Nodes(ctx), func(n cluster.NodeStatus) bool { return n.Unreachable }):
		status = contract.ClusterStatusStatusDegraded
	}
	return &contract.WithStatus[contract.ClusterStatusResponse]{
		Status: code, Body: &contract.ClusterStatusResponse{Status: status},
	}, nil
}

// healthOf returns DOWN if no partition can process commands, and DEGRADED if only some can. err is that of the
// cluster, which includes those of the partitions.
func healthOf(partitions []cluster.PartitionStatus, err error) contract.ClusterStatusStatus {
	failed := 0
	for _, p := range partitions {
		if p.Err != nil {
			failed++
		}
	}
	switch {
	case failed == len(partitions), failed == 0 && err != nil:
		return contract.ClusterStatusStatusDown
	case failed > 0:
		return contract.ClusterStatusStatusDegraded
	}
	return contract.ClusterStatusStatusHealthy
}

func (c *clusterStatusHandlers) upgradeStatus(
	ctx context.Context, _ *contract.GetClusterUpgradeStatusInput,
) (*contract.ClusterUpgradeStatusResponse, error) {
	return &contract.ClusterUpgradeStatusResponse{Status: upgradeStatusOf(c.api.cluster.Nodes(ctx))}, nil
}

// upgradeStatusOf compares the versions of the nodes. Each node converts its data before it serves requests.
func upgradeStatusOf(nodes []cluster.NodeStatus) contract.ClusterUpgradeStatusStatus {
	reachable := slices.DeleteFunc(slices.Clone(nodes), func(n cluster.NodeStatus) bool { return n.Unreachable })
	switch {
	case slices.ContainsFunc(reachable, func(n cluster.NodeStatus) bool { return n.Version != reachable[0].Version }):
		return contract.ClusterUpgradeStatusStatusMigrationInProgress
	case len(reachable) < len(nodes):
		return contract.ClusterUpgradeStatusStatusUnknown
	}
	return contract.ClusterUpgradeStatusStatusMigrated
}

func (c *clusterStatusHandlers) topology(
	ctx context.Context, _ *contract.GetClusterTopologyInput,
) (*contract.ClusterTopologyResponse, error) {
	t, err := c.api.topology(ctx, nil)
	if err != nil {
		return nil, err
	}
	out := &contract.ClusterTopologyResponse{
		ClusterID: t.ClusterID, ClusterSize: t.ClusterSize, GatewayVersion: contract.Some(t.GatewayVersion),
	}
	tenant := contract.PhysicalTenantTopology{
		PhysicalTenantID: local.PhysicalTenant, PartitionsCount: t.PartitionsCount,
		ReplicationFactor: t.ReplicationFactor, LastCompletedChangeID: t.LastCompletedChangeID,
	}
	for _, b := range t.Brokers {
		out.Brokers = append(out.Brokers,
			contract.ClusterBrokerInfo{BrokerID: b.BrokerID, Host: b.Host, Port: b.Port, Version: b.Version})
		tenant.Brokers = append(tenant.Brokers,
			contract.PhysicalTenantBrokerTopology{BrokerID: b.BrokerID, Partitions: b.Partitions})
	}
	out.PhysicalTenants = []contract.PhysicalTenantTopology{tenant}
	return out, nil
}

func (c *clusterStatusHandlers) balance() *contract.ClusterBalanceResponse {
	out := &contract.ClusterBalanceResponse{
		State: contract.ClusterBalanceStateBalanced, LastCompletedRebalance: c.lastRebalance.Load(),
	}
	for i, leader := range c.api.cluster.Leaders() {
		p := contract.ClusterRebalancePartition{
			PartitionID: int32(i + 1), PhysicalTenantID: local.PhysicalTenant,
			DesiredLeader: strconv.Itoa(int(leader.Desired)), State: contract.ClusterRebalancePartitionStateBalanced,
		}
		if leader.Current != cluster.NoLeader {
			p.CurrentLeader = contract.Some(strconv.Itoa(int(leader.Current)))
		}
		if leader.Current != leader.Desired {
			p.State, out.State = contract.ClusterRebalancePartitionStateUnbalanced, contract.ClusterBalanceStateUnbalanced
		}
		out.Partitions = append(out.Partitions, p)
	}
	return out
}

// rebalance waits until the nodes lead equal shares of the partitions. The request's settings tune Raft transfers, so
// they are only validated.
func (c *clusterStatusHandlers) rebalance(
	ctx context.Context, in *contract.TriggerClusterRebalanceInput,
) (*contract.ClusterBalanceResponse, error) {
	if err := cmp.Or(checkTimeout("replicationTimeout", in.Body.ReplicationTimeout),
		checkTimeout("leaderWaitTimeout", in.Body.LeaderWaitTimeout)); err != nil {
		return nil, err
	}
	before, startedAt := c.balance(), time.Now().UTC()
	if in.DryRun {
		plan := &contract.ClusterRunningRebalance{RebalanceID: c.rebalances.Load() + 1, StartedAt: startedAt, DryRun: true}
		for _, p := range before.Partitions {
			plan.Partitions = append(plan.Partitions, toPlannedTransfer(p))
		}
		before.RunningRebalance = plan
		return before, nil
	}
	if err := c.api.cluster.Rebalance(ctx); err != nil {
		return nil, problemf(http.StatusGatewayTimeout, TitleDeadlineExceeded, "%v", err)
	}
	out := c.balance()
	done := &contract.ClusterCompletedRebalance{
		StartedAt: startedAt, FinishedAt: time.Now().UTC(), Result: contract.ClusterCompletedRebalanceResultCompleted,
	}
	for i, p := range out.Partitions[:len(before.Partitions)] {
		result := contract.ClusterRebalanceOperationPartitionResultAlreadyLeader
		if p.CurrentLeader != before.Partitions[i].CurrentLeader {
			result = contract.ClusterRebalanceOperationPartitionResultTransferred
		}
		transfer := toPlannedTransfer(p)
		transfer.Progress = contract.ClusterRebalanceOperationPartitionProgressCompleted
		transfer.Result = contract.Some(result)
		done.Partitions = append(done.Partitions, transfer)
	}
	done.RebalanceID, out.LastCompletedRebalance = c.rebalances.Add(1), done
	c.lastRebalance.Store(done)
	return out, nil
}

func toPlannedTransfer(p contract.ClusterRebalancePartition) contract.ClusterRebalanceOperationPartition {
	return contract.ClusterRebalanceOperationPartition{
		PartitionID: p.PartitionID, PhysicalTenantID: p.PhysicalTenantID,
		CurrentLeader: p.CurrentLeader, DesiredLeader: p.DesiredLeader,
		Progress: contract.ClusterRebalanceOperationPartitionProgressPending,
	}
}

// checkTimeout returns a 400 problem if a field is set and is not a positive duration.
func checkTimeout(field string, text contract.Opt[string]) error {
	duration, _ := feel.ParseDuration(text.Value())
	if millis, _ := duration.AddToMillis(0); text.IsSet() && millis <= 0 {
		return invalidField(field, "must be a positive ISO 8601 duration such as PT30S, found '"+text.Value()+"'")
	}
	return nil
}
