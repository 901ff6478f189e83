package servercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/postgres"
	"github.com/tutti-io/tutti/internal/storage/backup"
	"github.com/tutti-io/tutti/internal/storage/datadir"
)

const progressInterval = 2 * time.Second

// printProgress returns a function that prints each new step, and the current one from time to time.
func printProgress(out io.Writer) database.Progress {
	var lastStep string
	var printedAt time.Time
	return func(step, detail string) {
		if step != lastStep || time.Since(printedAt) > progressInterval {
			lastStep, printedAt = step, time.Now()
			fmt.Fprintf(out, "%s: %s\n", step, detail)
		}
	}
}

// byteCounter is a writer that reports how much was written. It fails once ctx is done.
type byteCounter struct {
	ctx      context.Context
	progress database.Progress
	step     string
	bytes    int64
}

func (b *byteCounter) Write(p []byte) (int, error) {
	b.bytes += int64(len(p))
	b.progress.Reportf(b.step, "%.1f MB so far", float64(b.bytes)/1e6)
	return len(p), b.ctx.Err()
}

// addDatabaseFlags adds the flags of a command that uses the configured database unless the flag alternative is set.
func addDatabaseFlags(c *cobra.Command, alternative string) {
	c.Flags().String("database", "", "URL of a PostgreSQL database; default: TUTTI_DATABASE or the configuration file")
	c.Flags().String("temp-dir", "", "with a database: directory for a temporary copy of all data; default: TMPDIR")
	c.MarkFlagsMutuallyExclusive("database", alternative)
}

// withDatabase calls use with the configured database and an empty temporary directory.
func withDatabase(c *cobra.Command, cfg config.Config, use func(db *postgres.DB, dir string) error) error {
	db, err := postgres.Open(postgres.Options{URL: cfg.Database, SkipMigration: !cfg.Migrate})
	if err != nil {
		return err
	}
	defer db.Close()
	parent, _ := c.Flags().GetString("temp-dir")
	dir, err := os.MkdirTemp(parent, "tutti-"+c.Name()+"-")
	if err == nil {
		defer os.RemoveAll(dir)
		err = use(db, dir)
	}
	if failure, ok := errors.AsType[*fs.PathError](err); ok && strings.HasPrefix(failure.Path, dir) {
		return fmt.Errorf("%w; choose another directory with --temp-dir", err)
	}
	return err
}

// backUpDatabase writes a backup without a server.
func backUpDatabase(c *cobra.Command, cfg config.Config, version string, w io.Writer) error {
	return withDatabase(c, cfg, func(db *postgres.DB, dir string) (err error) {
		progress, manifest := printProgress(c.ErrOrStderr()), backup.Manifest{TakenAt: time.Now(), Version: version}
		if manifest.Partitions, err = db.Export(c.Context(), dir, progress); err != nil {
			return err
		}
		written := &byteCounter{ctx: c.Context(), progress: progress, step: "Writing the archive"}
		return backup.Write(io.MultiWriter(w, written), manifest, os.DirFS(dir))
	})
}

// restoreIntoDatabase creates a cluster from a backup or a stopped data directory.
func restoreIntoDatabase(c *cobra.Command, cfg config.Config, source string) error {
	return withDatabase(c, cfg, func(db *postgres.DB, dir string) error {
		ctx, progress := c.Context(), printProgress(c.ErrOrStderr())
		if err := db.CheckEmpty(ctx); err != nil {
			return err
		}
		found, err := stageSource(c, source, dir, progress)
		if err != nil {
			return err
		}
		printWarnings(c, found.Warnings)
		partitions := cmp.Or(int32(cfg.Partitions), max(found.Partitions, cluster.DefaultDatabasePartitions))
		image, err := cluster.PrepareImage(ctx, dir, partitions, progress)
		if err != nil {
			return err
		}
		if err := db.Import(ctx, image, progress); err != nil {
			return err
		}
		contents := describeContents(tutti.DataDirSummary{
			Partitions: int(partitions), Running: found.Running, Ended: found.Ended, Documents: found.Documents,
		})
		_, err = fmt.Fprintf(c.OutOrStdout(), "Restored into the database %s: %s.\n"+
			"Start each node with: tutti serve --database URL --data EMPTY-DIRECTORY\n", db, contents)
		return err
	})
}

// stageSource copies a backup or data directory to dir and verifies it.
func stageSource(c *cobra.Command, source, dir string, progress database.Progress) (datadir.Report, error) {
	if info, err := os.Stat(source); err == nil && info.IsDir() {
		progress("Copying and verifying the data directory", source)
		return datadir.Copy(c.Context(), source, dir)
	}
	from, err := openBackup(c, source)
	if err != nil {
		return datadir.Report{}, err
	}
	defer from.Close()
	read := &byteCounter{ctx: c.Context(), progress: progress, step: "Unpacking and verifying the backup"}
	done, err := datadir.Restore(c.Context(), io.TeeReader(from, read), dir)
	return done.Report, err
}
