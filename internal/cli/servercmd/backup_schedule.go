package servercmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"
	"time"

	"github.com/tutti-io/tutti/bpmn/schedule"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/disk"
)

// openBackupStore validates the backup settings and opens the backup directory, if one is configured.
func (s *server) openBackupStore(build management.Build) error {
	dir := s.cfg.BackupDir
	var err error
	if s.nextBackup, err = parseBackupSchedule(s.cfg.BackupSchedule); err != nil {
		return err
	}
	switch {
	case dir == "" && s.nextBackup != nil:
		return errors.New("tutti.backup.schedule requires tutti.backup.dir (--backup-dir)")
	case dir == "":
		return nil
	case s.cfg.Data == config.InMemory:
		return errors.New("data in memory cannot be backed up: unset tutti.backup.dir or set a data directory")
	}
	o := backup.Options{
		IsShared:     s.cfg.Database != "" || isBucketURL(dir),
		WriteArchive: s.backup,
		Retention:    s.cfg.BackupRetention,
		Version:      build.Version,
		Partitions:   s.partitionCount,
		RunsSchedule: func() bool { return s.cluster.LeadsFirstPartition() },
		Logger:       slog.Default(),
	}
	switch {
	case isBucketURL(dir):
		o.Bucket, _, err = openBucket(dir, false, s.cfg.DocumentStores)
	case isInsideDir(s.cfg.Data, dir):
		err = fmt.Errorf("backup directory %s is inside the data directory and would be lost with it: use another disk", dir)
	default:
		o.Dir, o.Spare = dir, func() uint64 { return disk.Spare(dir) }
	}
	if err == nil {
		s.backups, err = backup.OpenRepository(o)
	}
	return err
}

// partitionCount returns 1 while the server starts, when every backup fails.
func (s *server) partitionCount() int32 {
	if _, c := s.lifecycle.get(); c != nil {
		return int32(c.PartitionCount())
	}
	return 1
}

func isInsideDir(dir, name string) bool {
	outer, err := filepath.Abs(dir)
	inner, failed := filepath.Abs(name)
	if err != nil || failed != nil {
		return false
	}
	relative, err := filepath.Rel(outer, inner)
	return err == nil && filepath.IsLocal(relative)
}

func (s *server) startBackupSchedule() {
	if s.nextBackup != nil {
		s.backups.Schedule(s.nextBackup)
	}
}

// parseBackupSchedule parses an interval or a UTC cron expression into a function that returns the next backup time. It
// returns nil if the schedule is off.
func parseBackupSchedule(text string) (func(time.Time) (time.Time, bool), error) {
	if text == config.Off || text == "none" {
		return nil, nil
	}
	if every, err := config.ParseDuration(text); err == nil && every >= time.Second {
		return func(after time.Time) (time.Time, bool) { return after.Add(every), true }, nil
	}
	cron, err := schedule.ParseCron(text)
	if err != nil {
		return nil, fmt.Errorf(
			"tutti.backup.schedule: expected a duration such as 6h, or a cron expression such as \"0 0 3 * * *\": %w", err)
	}
	return func(after time.Time) (time.Time, bool) {
		at, ok := cron.Next(after.UnixMilli())
		return time.UnixMilli(at), ok
	}, nil
}

// backup writes a backup to w, after waiting for any other backup to finish.
func (s *server) backup(ctx context.Context, w io.Writer) error {
	select {
	case s.backupSlot <- struct{}{}:
		defer func() { <-s.backupSlot }()
	case <-ctx.Done():
		return ctx.Err()
	}
	state, cluster := s.lifecycle.get()
	if state != serving {
		return errors.New("the server is starting or stopping: try again when it is ready")
	}
	return cluster.Backup(ctx, w)
}
