package rest

import (
	"context"
	"net/http"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/local"
	"github.com/tutti-io/tutti/internal/storage/backup"
)

// registerClusterRuntime sets the handlers below /cluster/v2/backups/runtime, which list one physical tenant.
func (b backupHandlers) registerClusterRuntime(h *contract.Handlers) {
	h.TakeRuntimeBackupAsClusterAdmin = func(
		ctx context.Context, in *contract.TakeRuntimeBackupAsClusterAdminInput,
	) (*contract.WithStatus[contract.ClusterTakeRuntimeBackupResponse], error) {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return nil, err
		}
		id, err := b.take(ctx, backup.Runtime, in.Body.BackupID.Value())
		return &contract.WithStatus[contract.ClusterTakeRuntimeBackupResponse]{
			Status: http.StatusAccepted,
			Body: &contract.ClusterTakeRuntimeBackupResponse{PhysicalTenants: []contract.ClusterRuntimeBackupTakeResult{{
				PhysicalTenantID: local.PhysicalTenant, BackupID: contract.Some(id),
				Outcome: contract.ClusterRuntimeBackupTakeOutcomeTriggered,
			}}},
		}, err
	}
	h.ListRuntimeBackupsAsClusterAdmin = func(
		ctx context.Context, in *contract.ListRuntimeBackupsAsClusterAdminInput,
	) (*contract.ListRuntimeBackupsAsClusterAdminResult, error) {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return nil, err
		}
		list, err := b.list(ctx, backup.Runtime, in.Prefix)
		return convertBackups[contract.ListRuntimeBackupsAsClusterAdminResult](list, toClusterRuntimeBackup), err
	}
	h.GetRuntimeBackupAsClusterAdmin = func(
		ctx context.Context, in *contract.GetRuntimeBackupAsClusterAdminInput,
	) (*contract.ClusterRuntimeBackupInfo, error) {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return nil, err
		}
		info, err := b.get(ctx, backup.Runtime, in.BackupID)
		return toClusterRuntimeBackup(info), err
	}
	h.DeleteRuntimeBackupAsClusterAdmin = func(
		ctx context.Context, in *contract.DeleteRuntimeBackupAsClusterAdminInput,
	) error {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return err
		}
		return b.delete(ctx, backup.Runtime, in.BackupID)
	}
	h.GetRuntimeBackupStateAsClusterAdmin = func(
		ctx context.Context, in *contract.GetRuntimeBackupStateAsClusterAdminInput,
	) (*contract.ClusterRuntimeBackupState, error) {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return nil, err
		}
		return toClusterBackupState(b.state(ctx))
	}
	h.SyncRuntimeBackupStateAsClusterAdmin = func(
		ctx context.Context, in *contract.SyncRuntimeBackupStateAsClusterAdminInput,
	) (*contract.ClusterRuntimeBackupState, error) {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return nil, err
		}
		return toClusterBackupState(b.syncState(ctx))
	}
	h.DeleteRuntimeBackupStateAsClusterAdmin = func(
		ctx context.Context, in *contract.DeleteRuntimeBackupStateAsClusterAdminInput,
	) error {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return err
		}
		return b.clearState(ctx)
	}
}

// registerClusterHistory sets the handlers below /cluster/v2/backups/history.
func (b backupHandlers) registerClusterHistory(h *contract.Handlers) {
	h.TakeHistoryBackupAsClusterAdmin = func(
		ctx context.Context, in *contract.TakeHistoryBackupAsClusterAdminInput,
	) (*contract.ClusterTakeHistoryBackupResponse, error) {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return nil, err
		}
		id, err := b.take(ctx, backup.History, in.Body.BackupID)
		return &contract.ClusterTakeHistoryBackupResponse{
			BackupID: id,
			PhysicalTenants: []contract.ClusterHistoryBackupTakeResult{
				{PhysicalTenantID: local.PhysicalTenant, ScheduledSnapshots: snapshotNames(id)},
			},
		}, err
	}
	h.ListHistoryBackupsAsClusterAdmin = func(
		ctx context.Context, in *contract.ListHistoryBackupsAsClusterAdminInput,
	) (*contract.ListHistoryBackupsAsClusterAdminResult, error) {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return nil, err
		}
		list, err := b.list(ctx, backup.History, in.Prefix)
		return convertBackups[contract.ListHistoryBackupsAsClusterAdminResult](list, toClusterHistoryBackup), err
	}
	h.GetHistoryBackupAsClusterAdmin = func(
		ctx context.Context, in *contract.GetHistoryBackupAsClusterAdminInput,
	) (*contract.ClusterHistoryBackupInfo, error) {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return nil, err
		}
		info, err := b.get(ctx, backup.History, in.BackupID)
		return toClusterHistoryBackup(info), err
	}
	h.DeleteHistoryBackupAsClusterAdmin = func(
		ctx context.Context, in *contract.DeleteHistoryBackupAsClusterAdminInput,
	) error {
		if err := checkPhysicalTenant(in.PhysicalTenantID); err != nil {
			return err
		}
		return b.delete(ctx, backup.History, in.BackupID)
	}
}

func toClusterRuntimeBackup(i backup.Info) *contract.ClusterRuntimeBackupInfo {
	b := toRuntimeBackup(i)
	return &contract.ClusterRuntimeBackupInfo{
		BackupID: b.BackupID, State: b.State, FailureReason: b.FailureReason,
		PhysicalTenants: []contract.ClusterRuntimeBackupTenantInfo{
			{PhysicalTenantID: local.PhysicalTenant, State: b.State, FailureReason: b.FailureReason, Details: b.Details},
		},
	}
}

func toClusterHistoryBackup(i backup.Info) *contract.ClusterHistoryBackupInfo {
	b := toHistoryBackup(i)
	return &contract.ClusterHistoryBackupInfo{
		BackupID: b.BackupID,
		PhysicalTenants: []contract.ClusterHistoryBackupTenantInfo{{
			PhysicalTenantID: local.PhysicalTenant, State: contract.ClusterHistoryBackupTenantState(b.State),
			FailureReason: b.FailureReason, Details: b.Details,
		}},
	}
}

func toClusterBackupState(s *contract.RuntimeBackupState, err error) (*contract.ClusterRuntimeBackupState, error) {
	if err != nil {
		return nil, err
	}
	return &contract.ClusterRuntimeBackupState{
		PhysicalTenants: []contract.ClusterRuntimeBackupTenantState{{PhysicalTenantID: local.PhysicalTenant, State: *s}},
	}, nil
}
