package servercmd

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/config"
)

func restoreCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "restore FILE",
		Short: "Restore a backup",
		Long: `Restore a backup into an empty or new data directory. FILE is a path, "-" for standard input, or an
s3://, gs:// or azblob:// URL. The backup may be gzip-compressed.

The backup is unpacked to a temporary directory, and its checksums, journal, read model and
documents are verified. If verification fails, the data directory is left unchanged.

If a database is configured and --data is not given, restore into that database, in one transaction.
It must not have a cluster yet. FILE may then also be the data directory of a stopped server.`,
		Example: `  tutti restore tutti-monday.tar --data restored
  tutti restore --database postgres://tutti@db/tutti /var/lib/tutti`,
		Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			switch cfg, _, err := config.Load(configSources(c)); {
			case err != nil:
				return err
			case cfg.Database != "" && !c.Flags().Changed("data"):
				return restoreIntoDatabase(c, cfg, args[0])
			case c.Flags().Changed("partitions"):
				return errors.New("--partitions requires --database: a data directory keeps the partitions of the backup")
			}
			dir, err := configuredDataDir(c)
			if err != nil {
				return err
			}
			from, err := openBackup(c, args[0])
			if err != nil {
				return err
			}
			defer from.Close()
			backup, data, err := tutti.Restore(c.Context(), from, dir)
			if err != nil {
				return fmt.Errorf("nothing was restored: %w", err)
			}
			printWarnings(c, data.Warnings)
			out := c.OutOrStdout()
			fmt.Fprintf(out, "Restored %s from a backup %s: %s.\n", dir, describeBackup(backup), describeContents(data))
			_, err = fmt.Fprintf(out, "Start with: tutti --data %s\n", dir)
			return err
		},
	}
	addDataDirFlags(c)
	addDatabaseFlags(c, "data")
	c.Flags().String("partitions", "", "with a database: number of partitions; default: 13, or the backup's if higher")
	return c
}

func verifyDataCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "verify-data",
		Short: "Verify the data directory of a stopped server",
		Long: `Check the data directory of a stopped server for corruption, gaps in the log, modified
documents, and process instances that differ between the journal and the read model. No data is
modified.`,
		Example: `  tutti verify-data --data /var/lib/tutti`,
		Args:    cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			dir, err := configuredDataDir(c)
			if err != nil {
				return err
			}
			data, err := tutti.CheckDataDir(c.Context(), dir)
			if err != nil {
				return err
			}
			_, err = fmt.Fprintf(c.OutOrStdout(), "%s is intact: %s.\n", dir, describeContents(data))
			return err
		},
	}
	addDataDirFlags(c)
	return c
}

func addDataDirFlags(c *cobra.Command) {
	c.Flags().String("data", config.Default().Data, "data directory")
	c.Flags().String("config", "", "configuration file that sets the data directory")
}

// configuredDataDir returns the data directory that a server with the same settings would use.
func configuredDataDir(c *cobra.Command) (string, error) {
	cfg, _, err := config.Load(configSources(c))
	if err != nil {
		return "", err
	}
	if cfg.Data == config.InMemory {
		return "", fmt.Errorf("the configuration uses in-memory storage: set a directory with --data")
	}
	return cfg.Data, nil
}

// checkBackup verifies a backup and prints a summary.
func checkBackup(c *cobra.Command, name string) error {
	from, err := openBackup(c, name)
	if err != nil {
		return err
	}
	defer from.Close()
	found, err := tutti.CheckBackup(from)
	if err != nil {
		return err
	}
	checksums := "all checksums match"
	if !found.HasChecksums {
		checksums = "no checksums, so only truncation was checked"
	}
	_, err = fmt.Fprintf(c.OutOrStdout(), "%s is intact: %s, %d files, %.1f MB; %s.\n",
		name, describeBackup(found), found.Files, float64(found.Bytes)/1e6, checksums)
	return err
}

// describeBackup formats when and by which version a backup was taken.
func describeBackup(b tutti.BackupSummary) string {
	if b.TakenAt.IsZero() {
		return "taken at an unknown time"
	}
	return fmt.Sprintf("taken at %s by version %s", b.TakenAt.Format(time.RFC3339), b.Version)
}

// describeContents formats the numbers of partitions, instances and documents in a data directory.
func describeContents(f tutti.DataDirSummary) string {
	return strings.Join([]string{countOf(int64(f.Partitions), "partition"), countOf(f.Running, "active process instance"),
		countOf(f.Ended, "finished instance"), countOf(int64(f.Documents), "document")}, ", ")
}

// countOf formats a count with its noun, such as "2 partitions".
func countOf(n int64, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

func printWarnings(c *cobra.Command, warnings []error) {
	for _, warning := range warnings {
		fmt.Fprintf(c.ErrOrStderr(), "Warning (already present when the backup was taken): %v\n", warning)
	}
}
