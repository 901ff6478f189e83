package rest

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/tutti-io/tutti/internal/cluster/maintenance"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

// maintenanceHandlers serves the exporting status, the mode and online restore.
type maintenanceHandlers struct{ api *API }

// singleBrokerID is the broker id of a single node.
const singleBrokerID = "0"

func (m maintenanceHandlers) register(h *contract.Handlers) {
	h.GetExportingStatus = func(
		_ context.Context, _ *contract.GetExportingStatusInput,
	) (*contract.ExportingStatusResponse, error) {
		return m.exportingStatus(), nil
	}
	h.PauseExporting = func(ctx context.Context, in *contract.PauseExportingInput) error {
		return m.pauseExporting(ctx, in.Soft)
	}
	h.ResumeExporting = func(ctx context.Context, _ *contract.ResumeExportingInput) error {
		return m.setExporting(ctx, contract.ExportingStatusCodeExporting)
	}
	h.GetClusterExportingStatus = func(
		_ context.Context, _ *contract.GetClusterExportingStatusInput,
	) (*contract.ExportingStatusResponse, error) {
		return m.exportingStatus(), nil
	}
	h.PauseClusterExporting = func(ctx context.Context, in *contract.PauseClusterExportingInput) error {
		return m.pauseExporting(ctx, in.Soft)
	}
	h.ResumeClusterExporting = func(ctx context.Context, _ *contract.ResumeClusterExportingInput) error {
		return m.setExporting(ctx, contract.ExportingStatusCodeExporting)
	}
	h.ChangeClusterMode = func(
		ctx context.Context, in *contract.ChangeClusterModeInput,
	) (*contract.ClusterModeChangeResponse, error) {
		out, err := m.changeMode(ctx, in.Mode, in.DryRun)
		if p, ok := errors.AsType[*Problem](err); ok && p.Status == http.StatusConflict {
			p.Status = http.StatusBadRequest // the contract lists 409 only below /cluster/v2
		}
		return out, err
	}
	h.ChangeClusterModeAsClusterAdmin = func(
		ctx context.Context, in *contract.ChangeClusterModeAsClusterAdminInput,
	) (*contract.ClusterModeChangeResponse, error) {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return nil, err
		}
		return m.changeMode(ctx, in.Mode, in.DryRun)
	}
	h.Restore = func(ctx context.Context, in *contract.RestoreInput) (*contract.ClusterRestoreResponse, error) {
		return m.restore(ctx, in.Body, in.DryRun)
	}
	h.RestoreAsClusterAdmin = m.restoreCluster
	h.GetRestoreStatus = m.restoreStatus
}

// logOperation logs the caller of a cluster operation. The contract's audit log has no entity type for these, and a
// restore would replace its entries.
func (a *API) logOperation(ctx context.Context, args ...any) {
	r := requestInfoFrom(ctx)
	a.options.Logger.With("operation", r.operation, "caller", r.principal.ID).Info("Cluster operation accepted.", args...)
}

// maintenanceProblem converts a refusal to a problem. Other errors are internal.
func maintenanceProblem(err error) error {
	if errors.As(err, new(*engine.Rejection)) {
		return commandProblem(err)
	}
	return err
}

func (m maintenanceHandlers) exportingStatus() *contract.ExportingStatusResponse {
	status := m.api.options.Maintenance.ExportingStatus()
	return &contract.ExportingStatusResponse{Status: contract.ExportingStatusCode(status)}
}

func (m maintenanceHandlers) pauseExporting(ctx context.Context, soft bool) error {
	if soft {
		return m.setExporting(ctx, contract.ExportingStatusCodeSoftPaused)
	}
	return m.setExporting(ctx, contract.ExportingStatusCodePaused)
}

func (m maintenanceHandlers) setExporting(ctx context.Context, status contract.ExportingStatusCode) error {
	if err := m.api.options.Maintenance.SetExportingStatus(string(status)); err != nil {
		return maintenanceProblem(err)
	}
	m.api.logOperation(ctx, "status", status)
	return nil
}

func (m maintenanceHandlers) changeMode(
	ctx context.Context, mode contract.Mode, dryRun bool,
) (*contract.ClusterModeChangeResponse, error) {
	id, changed, err := m.api.options.Maintenance.SetMode(mode == contract.ModeRecovering, dryRun)
	if err != nil {
		return nil, maintenanceProblem(err)
	}
	out := &contract.ClusterModeChangeResponse{ChangeID: formatChangeID(id)}
	if changed {
		m.api.logOperation(ctx, "mode", mode, "dryRun", dryRun)
		out.PlannedChanges = []contract.ClusterModeChangePlannedChange{{
			PhysicalTenantID: contract.Some(local.PhysicalTenant),
			Operations: []contract.ClusterModeChangeOperation{
				{Operation: "ModeChangeOperation", Mode: contract.Some(string(mode))},
			},
		}}
	}
	return out, nil
}

func (m maintenanceHandlers) restoreCluster(
	ctx context.Context, in *contract.RestoreAsClusterAdminInput,
) (*contract.ClusterRestoreResponse, error) {
	if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
		return nil, err
	}
	request := contract.RestoreRequest{From: in.Body.From, To: in.Body.To, BackupIDs: in.Body.BackupIDs}
	for id, override := range in.Body.Overrides {
		if in.PhysicalTenantID.Value() != "" {
			return nil, invalidField("overrides", "cannot be combined with the parameter physicalTenantId")
		}
		if err := local.CheckPhysicalTenant(id); err != nil {
			return nil, problemf(http.StatusNotFound, TitleNotFound, "%v", err)
		}
		request = override
	}
	return m.restore(ctx, request, in.DryRun)
}

// toBackupSelection validates a restore request.
func toBackupSelection(r contract.RestoreRequest) (maintenance.Selection, error) {
	s := maintenance.Selection{From: r.From.Value(), To: r.To.Value()}
	switch {
	case r.To.IsSet() && (s.To.Before(s.From) || s.To.Unix() < 0):
		return s, invalidField("to", "must not be before 'from' or before 1970")
	case len(r.BackupIDs) == 0:
		return s, nil
	case r.From.IsSet() || r.To.IsSet():
		return s, invalidField("backupIds", "cannot be combined with 'from' or 'to'")
	case slices.Min(r.BackupIDs) < 1 || slices.Min(r.BackupIDs) != slices.Max(r.BackupIDs):
		return s, invalidField("backupIds", "must name one backup by its positive id, because every backup is complete")
	}
	s.ID = r.BackupIDs[0]
	return s, nil
}

func (m maintenanceHandlers) restore(
	ctx context.Context, request contract.RestoreRequest, dryRun bool,
) (*contract.ClusterRestoreResponse, error) {
	selection, err := toBackupSelection(request)
	if err != nil {
		return nil, err
	}
	s, err := m.api.options.Maintenance.BeginRestore(selection, dryRun)
	if err != nil {
		return nil, maintenanceProblem(err)
	}
	m.api.logOperation(ctx, "backup", s.Backup.ID, "dryRun", dryRun)
	plan := contract.ClusterRestorePlannedChange{PhysicalTenantID: contract.Some(local.PhysicalTenant)}
	add := func(operation contract.Variant) {
		plan.Operations = append(plan.Operations, contract.ClusterRestoreOperation{Variant: operation})
	}
	for n := range s.Backup.Partitions {
		add(&contract.ClusterRestorePartitionRestoreOperation{
			Operation: "PartitionRestoreOperation", BrokerID: singleBrokerID, PartitionID: n + 1,
			BackupIDs: []int64{s.Backup.ID},
		})
	}
	add(&contract.ClusterRestoreModeChangeOperation{
		Operation: "ModeChangeOperation", BrokerID: singleBrokerID, Mode: string(contract.ModeProcessing),
	})
	return &contract.ClusterRestoreResponse{
		ChangeID: formatChangeID(s.Change.ID), PlannedChanges: []contract.ClusterRestorePlannedChange{plan},
	}, nil
}

func (m maintenanceHandlers) restoreStatus(
	context.Context, *contract.GetRestoreStatusInput,
) (*contract.RestoreStatusResponse, error) {
	s := m.api.options.Maintenance.RestoreStatus()
	if s == nil {
		return nil, problemf(http.StatusNotFound, TitleNotFound, "no restore is running")
	}
	status, state := contract.RestoreStatusStatusInProgress, contract.RestorePartitionStatusStateRestoring
	if s.HasFailed {
		status, state = contract.RestoreStatusStatusFailed, contract.RestorePartitionStatusStatePending
	}
	broker := contract.RestoreBrokerStatus{BrokerID: singleBrokerID, PartitionsToRestore: s.Backup.Partitions}
	for n := range s.Backup.Partitions {
		broker.Partitions = append(broker.Partitions,
			contract.RestorePartitionStatus{PartitionID: n + 1, State: state, BackupIDs: []int64{s.Backup.ID}})
	}
	return &contract.RestoreStatusResponse{
		Status: status, ChangeID: formatChangeID(s.Change.ID), StartedAt: contract.Some(s.Change.StartedAt),
		Brokers: []contract.RestoreBrokerStatus{broker},
	}, nil
}
