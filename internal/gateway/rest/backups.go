package rest

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/storage/backup"
)

// backupHandlers serves the runtime and history backups. Both kinds are complete backups in one repository.
type backupHandlers struct{ api *API }

func (b backupHandlers) register(h *contract.Handlers) {
	h.TakeRuntimeBackup = func(
		ctx context.Context, in *contract.TakeRuntimeBackupInput,
	) (*contract.TakeRuntimeBackupResponse, error) {
		id, err := b.take(ctx, backup.Runtime, in.Body.BackupID.Value())
		return &contract.TakeRuntimeBackupResponse{BackupID: id}, err
	}
	h.ListRuntimeBackups = func(
		ctx context.Context, in *contract.ListRuntimeBackupsInput,
	) (*contract.ListRuntimeBackupsResult, error) {
		list, err := b.list(ctx, backup.Runtime, in.Prefix)
		return convertBackups[contract.ListRuntimeBackupsResult](list, toRuntimeBackup), err
	}
	h.GetRuntimeBackup = func(ctx context.Context, in *contract.GetRuntimeBackupInput) (*contract.BackupInfo, error) {
		info, err := b.get(ctx, backup.Runtime, in.BackupID)
		return toRuntimeBackup(info), err
	}
	h.DeleteRuntimeBackup = func(ctx context.Context, in *contract.DeleteRuntimeBackupInput) error {
		return b.delete(ctx, backup.Runtime, in.BackupID)
	}
	h.GetRuntimeBackupState = func(
		ctx context.Context, _ *contract.GetRuntimeBackupStateInput,
	) (*contract.RuntimeBackupState, error) {
		return b.state(ctx)
	}
	h.SyncRuntimeBackupState = func(
		ctx context.Context, _ *contract.SyncRuntimeBackupStateInput,
	) (*contract.RuntimeBackupState, error) {
		return b.syncState(ctx)
	}
	h.DeleteRuntimeBackupState = func(ctx context.Context, _ *contract.DeleteRuntimeBackupStateInput) error {
		return b.clearState(ctx)
	}
	h.TakeHistoryBackup = func(
		ctx context.Context, in *contract.TakeHistoryBackupInput,
	) (*contract.TakeHistoryBackupResponse, error) {
		id, err := b.take(ctx, backup.History, in.Body.BackupID)
		return &contract.TakeHistoryBackupResponse{BackupID: id, ScheduledSnapshots: snapshotNames(id)}, err
	}
	h.ListHistoryBackups = func(
		ctx context.Context, in *contract.ListHistoryBackupsInput,
	) (*contract.ListHistoryBackupsResult, error) {
		list, err := b.list(ctx, backup.History, in.Prefix)
		slices.SortStableFunc(list, func(x, y backup.Info) int { return y.CreatedAt.Compare(x.CreatedAt) })
		return convertBackups[contract.ListHistoryBackupsResult](list, toHistoryBackup), err
	}
	h.GetHistoryBackup = func(
		ctx context.Context, in *contract.GetHistoryBackupInput,
	) (*contract.HistoryBackupInfo, error) {
		info, err := b.get(ctx, backup.History, in.BackupID)
		return toHistoryBackup(info), err
	}
	h.DeleteHistoryBackup = func(ctx context.Context, in *contract.DeleteHistoryBackupInput) error {
		return b.delete(ctx, backup.History, in.BackupID)
	}
	b.registerClusterRuntime(h)
	b.registerClusterHistory(h)
}

// use calls do with the repository and converts its error. Without a backup directory, the runtime operations whose
// contract lists 400 respond with that, and the others with 403.
func (b backupHandlers) use(ctx context.Context, part backup.Part, do func(*backup.Repository) error) error {
	repository := b.api.options.Maintenance.Backups()
	if repository == nil {
		const detail = "no backup directory is configured: set tutti.backup.dir (--backup-dir)"
		if part == backup.Runtime && slices.ContainsFunc(contract.Operations[:], func(op contract.Operation) bool {
			return op.ID == requestInfoFrom(ctx).operation && slices.Contains(op.Statuses, http.StatusBadRequest)
		}) {
			return problemf(http.StatusBadRequest, TitleInvalidArgument, detail)
		}
		return problemf(http.StatusForbidden, TitleForbidden, detail)
	}
	err := do(repository)
	switch {
	case errors.Is(err, backup.ErrNotFound):
		return problemf(http.StatusNotFound, TitleNotFound, "%v", err)
	case errors.Is(err, backup.ErrIDConflict):
		return problemf(http.StatusConflict, TitleAlreadyExists, "%v", err)
	case errors.Is(err, backup.ErrBusy):
		return problemf(http.StatusServiceUnavailable, string(engine.Unavailable), "%v", err)
	}
	return err
}

func (b backupHandlers) take(ctx context.Context, part backup.Part, id int64) (int64, error) {
	err := b.use(ctx, part, func(r *backup.Repository) (err error) {
		if id, err = r.Begin(part, id); err == nil {
			b.api.logOperation(ctx, "backup", id)
		}
		return err
	})
	return id, err
}

// list returns the backups whose id matches a prefix such as "17*", by descending id.
func (b backupHandlers) list(
	ctx context.Context, part backup.Part, prefix contract.Opt[string],
) (list []backup.Info, err error) {
	err = b.use(ctx, part, func(r *backup.Repository) error {
		list = slices.DeleteFunc(r.List(part), func(i backup.Info) bool {
			return !strings.HasPrefix(strconv.FormatInt(i.ID, 10), strings.TrimSuffix(prefix.Value(), "*"))
		})
		return nil
	})
	return list, err
}

func (b backupHandlers) get(ctx context.Context, part backup.Part, id int64) (info backup.Info, err error) {
	err = b.use(ctx, part, func(r *backup.Repository) (err error) {
		info, err = r.Get(part, id)
		return err
	})
	return info, err
}

func (b backupHandlers) delete(ctx context.Context, part backup.Part, id int64) error {
	return b.use(ctx, part, func(r *backup.Repository) error {
		err := r.Delete(part, id)
		switch {
		case err == nil:
			b.api.logOperation(ctx, "backup", id)
		case part == backup.Runtime && errors.Is(err, backup.ErrNotFound): // the contract makes this idempotent
			return nil
		}
		return err
	})
}

func (b backupHandlers) state(ctx context.Context) (state *contract.RuntimeBackupState, err error) {
	err = b.use(ctx, backup.Runtime, func(r *backup.Repository) error {
		state = toBackupState(r.State())
		return nil
	})
	return state, err
}

func (b backupHandlers) syncState(ctx context.Context) (*contract.RuntimeBackupState, error) {
	if err := b.use(ctx, backup.Runtime, (*backup.Repository).Sync); err != nil {
		return nil, err
	}
	return b.state(ctx)
}

func (b backupHandlers) clearState(ctx context.Context) error {
	return b.use(ctx, backup.Runtime, func(r *backup.Repository) error {
		r.ClearState()
		return nil
	})
}

func convertBackups[L ~[]T, T any](list []backup.Info, convert func(backup.Info) *T) *L {
	out := make(L, len(list))
	for i, info := range list {
		out[i] = *convert(info)
	}
	return &out
}

func snapshotNames(id int64) []string { return []string{backup.Info{ID: id}.File()} }

func toRuntimeBackup(i backup.Info) *contract.BackupInfo {
	out := &contract.BackupInfo{
		BackupID: i.ID, State: contract.StateCode(i.State), FailureReason: contract.NonZero(i.Reason),
	}
	for n := range i.Partitions {
		out.Details = append(out.Details, contract.PartitionBackupInfo{
			PartitionID:   n + 1,
			State:         out.State,
			FailureReason: out.FailureReason,
			CreatedAt:     contract.Some(i.CreatedAt),
			LastUpdatedAt: contract.Some(i.UpdatedAt),
			SnapshotID:    contract.Some(i.File()),
			BrokerVersion: contract.Some(Version(i.Version)),
		})
	}
	return out
}

func toHistoryBackup(i backup.Info) *contract.HistoryBackupInfo {
	snapshot := contract.HistoryBackupSnapshotInfo{
		SnapshotName: i.File(), State: contract.Some(string(i.State)), StartTime: contract.Some(i.CreatedAt),
	}
	if i.State == backup.Completed {
		snapshot.State = contract.Some("SUCCESS")
	}
	if i.Reason != "" {
		snapshot.Failures = []string{i.Reason}
	}
	return &contract.HistoryBackupInfo{
		BackupID: i.ID, State: contract.HistoryBackupStateCode(i.State), FailureReason: contract.NonZero(i.Reason),
		Details: []contract.HistoryBackupSnapshotInfo{snapshot},
	}
}

// toBackupState reports a backup for each partition. It has no log positions or ranges, because it is a snapshot.
func toBackupState(i backup.Info) *contract.RuntimeBackupState {
	out := &contract.RuntimeBackupState{}
	for n := range i.Partitions {
		out.CheckpointStates = append(out.CheckpointStates, contract.PartitionCheckpointState{
			CheckpointID: i.ID, CheckpointType: contract.CheckpointType(i.Kind()), PartitionID: n + 1,
			CheckpointPosition: -1, CheckpointTimestamp: i.CreatedAt,
		})
		out.BackupStates = append(out.BackupStates, contract.PartitionBackupState{
			CheckpointID: i.ID, CheckpointType: contract.BackupType(i.Kind()), PartitionID: contract.Some(n + 1),
			CheckpointPosition: -1, FirstLogPosition: -1, CheckpointTimestamp: i.CreatedAt,
		})
	}
	return out
}
