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

// openShelf opens the folder for backups, if there is one.
func (s *server) openShelf(build management.Build) error {
	folder := s.cfg.BackupFolder
	var err error
	if s.backupTimes, err = times(s.cfg.BackupSchedule); err != nil {
		return err
	}
	switch {
	case folder == "" && s.backupTimes != nil:
		return errors.New("backups are due by tutti.backup.schedule, and no folder is named for them: set tutti.backup.dir (--backup-dir)")
	case folder == "":
		return nil
	case s.cfg.Data == config.InMemory:
		return errors.New("data in memory has no backups: leave out tutti.backup.dir, or name a data folder")
	}
	if within(s.cfg.Data, folder) {
		return fmt.Errorf("the folder for backups, %s, lies in the data folder, and would be lost with it: name one on another disk", folder)
	}
	s.shelf, err = backup.OpenShelf(backup.Options{Dir: folder, Take: s.backup, Spare: func() uint64 { return disk.Spare(folder) },
		Keep: s.cfg.BackupAge, Version: build.Version, Partitions: int32(s.cfg.Partitions), Logger: slog.Default()})
	return err
}

func within(dir, name string) bool {
	outer, err := filepath.Abs(dir)
	inner, failed := filepath.Abs(name)
	if err != nil || failed != nil {
		return false
	}
	way, err := filepath.Rel(outer, inner)
	return err == nil && filepath.IsLocal(way)
}

// tendShelf begins with the backups of the schedule.
func (s *server) tendShelf() {
	if s.backupTimes != nil {
		s.shelf.Schedule(s.backupTimes)
	}
}

// times reads when backups are due: a cron expression, in UTC, or a duration from one to the next. nil: never.
func times(text string) (func(time.Time) (time.Time, bool), error) {
	if text == config.Off || text == "none" {
		return nil, nil
	}
	if every, err := config.ParseDuration(text); err == nil && every >= time.Second {
		return func(after time.Time) (time.Time, bool) { return after.Add(every), true }, nil
	}
	cron, err := schedule.ParseCron(text)
	if err != nil {
		return nil, fmt.Errorf("tutti.backup.schedule: expected a duration such as 6h, or a cron expression such as \"0 0 3 * * *\": %w", err)
	}
	return func(after time.Time) (time.Time, bool) {
		at, ok := cron.Next(after.UnixMilli())
		return time.UnixMilli(at), ok
	}, nil
}

// backup writes a backup when its turn has come: there is one at a time.
func (s *server) backup(ctx context.Context, w io.Writer) error {
	select {
	case s.backupTurn <- struct{}{}:
		defer func() { <-s.backupTurn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	now, cluster := s.phase.get()
	if now != serving {
		return errors.New("the server is starting or stopping: try again when it is ready")
	}
	return cluster.Backup(ctx, w)
}
