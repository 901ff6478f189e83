package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/tutti-io/tutti/client"
)

// adminPollInterval is the time between status requests for a running backup or restore.
const adminPollInterval = 200 * time.Millisecond

func adminCommand() commandSpec {
	var id int64
	var soft bool
	backupID := func(_ *cobra.Command, args []string) (err error) {
		if len(args) == 0 {
			return nil
		}
		if id, err = strconv.ParseInt(args[0], 10, 64); err != nil || id < 1 {
			return fmt.Errorf("expected a backup ID greater than 0, found %q", args[0])
		}
		return nil
	}
	return commandSpec{use: "admin", short: "Manage stored backups and maintenance mode", subcommands: []commandSpec{{
		use: "status", short: "Show the cluster's health and mode", args: cobra.NoArgs, run: showClusterStatus,
	}, {
		use: "backup [ID]", short: "Take a backup in the server's backup directory and wait for it",
		args: cobra.MatchAll(cobra.MaximumNArgs(1), backupID),
		run:  func(ctx context.Context, s *session, _ []string) error { return takeBackup(ctx, s, id) },
	}, {
		use: "backups", short: "List the stored backups", args: cobra.NoArgs, run: listBackups,
	}, {
		use: "delete-backup ID", short: "Delete a stored backup", args: cobra.MatchAll(cobra.ExactArgs(1), backupID),
		run: func(ctx context.Context, s *session, _ []string) error {
			if err := s.client.DeleteRuntimeBackup(ctx, id); err != nil {
				return err
			}
			return s.printOutcome(map[string]int64{"backupId": id}, "Backup %d is deleted.", id)
		},
	}, {
		use: "mode recovering|processing", short: "Stop or resume all processing", args: cobra.ExactArgs(1),
		run: changeMode,
	}, {
		use: "restore ID", short: "Replace the data of a running server with a stored backup",
		example: "  tutti admin mode recovering\n  tutti admin restore 17",
		args:    cobra.MatchAll(cobra.ExactArgs(1), backupID),
		run:     func(ctx context.Context, s *session, _ []string) error { return restoreBackup(ctx, s, id) },
	}, {
		use: "exporting [pause|resume]", short: "Show or change the exporting status", args: cobra.MaximumNArgs(1),
		flags: func(f *pflag.FlagSet) { f.BoolVar(&soft, "soft", false, "with pause: set the status SOFT_PAUSED") },
		run: func(ctx context.Context, s *session, args []string) error {
			return changeExporting(ctx, s, strings.Join(args, ""), soft)
		},
	}, {
		use: "rebalance", short: "Request a rebalance of the partition leaders", args: cobra.NoArgs,
		run: func(ctx context.Context, s *session, _ []string) error {
			balance, err := s.client.TriggerClusterRebalance(ctx, client.ClusterRebalanceRequest{},
				client.TriggerClusterRebalanceParams{})
			if err != nil {
				return err
			}
			return s.printOutcome(balance, "The cluster is %s.", formatEnum(balance.State))
		},
	}}}
}

func currentMode(ctx context.Context, s *session) (client.Mode, error) {
	topology, err := s.client.GetTopology(ctx)
	if err != nil {
		return "", err
	}
	for _, broker := range topology.Brokers {
		for _, p := range broker.Partitions {
			if p.State == client.PartitionRecovering {
				return client.ModeRecovering, nil
			}
		}
	}
	return client.ModeProcessing, nil
}

func showClusterStatus(ctx context.Context, s *session, _ []string) error {
	health, err := s.client.GetClusterStatus(ctx)
	if err != nil {
		return err
	}
	mode, err := currentMode(ctx, s)
	if err != nil {
		return err
	}
	return s.printOutcome(map[string]any{"status": health.Status, "mode": mode}, "The cluster is %s. Its mode is %s.",
		formatEnum(health.Status), formatEnum(mode))
}

func changeMode(ctx context.Context, s *session, args []string) error {
	mode := client.Mode(strings.ToUpper(args[0]))
	if mode != client.ModeRecovering && mode != client.ModeProcessing {
		return usageErrorf("expected recovering or processing, found %q", args[0])
	}
	change, err := s.client.ChangeClusterMode(ctx, client.ChangeClusterModeParams{Mode: mode})
	if err != nil {
		return err
	}
	return s.printOutcome(change, "The mode is %s.", formatEnum(mode))
}

func changeExporting(ctx context.Context, s *session, action string, soft bool) (err error) {
	switch {
	case action == "pause":
		err = s.client.PauseExporting(ctx, client.PauseExportingParams{Soft: soft})
	case soft:
		err = usageErrorf("--soft applies only to pause")
	case action == "resume":
		err = s.client.ResumeExporting(ctx)
	case action != "":
		err = usageErrorf("expected pause or resume, found %q", action)
	}
	if err != nil {
		return err
	}
	exporting, err := s.client.GetExportingStatus(ctx)
	if err != nil {
		return err
	}
	return s.printOutcome(exporting, "The exporting status is %s.", exporting.Status)
}

func listBackups(ctx context.Context, s *session, _ []string) error {
	list, err := s.client.ListRuntimeBackups(ctx, client.ListRuntimeBackupsParams{})
	if err != nil || s.json {
		return s.printJSONUnlessError(list, err)
	}
	return printTable(s, list, "ID STATE STARTED ERROR", func(b client.BackupInfo) []any {
		started := ""
		if len(b.Details) > 0 {
			started = s.optionalRelativeTime(b.Details[0].CreatedAt)
		}
		reason, _ := b.FailureReason.Get()
		return []any{b.BackupID, formatEnum(b.State), started, reason}
	})
}

func takeBackup(ctx context.Context, s *session, id int64) error {
	taken, err := s.client.TakeRuntimeBackup(ctx, client.TakeRuntimeBackupRequest{BackupID: id})
	if err != nil {
		return err
	}
	for tick := time.Tick(adminPollInterval); ; <-tick {
		switch b, err := s.client.GetRuntimeBackup(ctx, taken.BackupID); {
		case err != nil:
			return err
		case b.State == client.StateCodeCompleted:
			return s.printOutcome(b, "Backup %d is complete.", b.BackupID)
		case b.State != client.StateCodeInProgress:
			reason, _ := b.FailureReason.Get()
			return fmt.Errorf("backup %d failed: %s", b.BackupID, reason)
		}
	}
}

func restoreBackup(ctx context.Context, s *session, id int64) error {
	change, err := s.client.Restore(ctx, client.RestoreRequest{BackupIDs: []int64{id}}, client.RestoreParams{})
	if err != nil {
		return err
	}
	for tick := time.Tick(adminPollInterval); ; <-tick {
		restore, err := s.client.GetRestoreStatus(ctx)
		if errors.Is(err, client.ErrUnavailable) && ctx.Err() == nil { // the restore has locked the database
			continue
		}
		if err != nil && !errors.Is(err, client.ErrNotFound) {
			return fmt.Errorf("the restore has started, but its status cannot be read: %w", err)
		}
		if err == nil && restore.Status == client.RestoreStatusStatusFailed {
			return fmt.Errorf("backup %d was not restored: check the server's log", id)
		}
		if err != nil || restore.Status != client.RestoreStatusStatusInProgress {
			break
		}
	}
	// The mode also reveals a restore that a restart interrupted, which leaves no status.
	switch mode, err := currentMode(ctx, s); {
	case err != nil:
		return err
	case mode == client.ModeRecovering:
		return fmt.Errorf("backup %d was not restored: check the server's log", id)
	}
	return s.printOutcome(change, "Backup %d is restored, and processing has resumed.", id)
}
