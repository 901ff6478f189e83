package servercmd

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/config"
)

func restoreCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "restore FILE",
		Short: "Make a data folder of a backup",
		Long: `Make a data folder of a backup, in a folder that is empty or not there yet. "-" reads the backup
from standard input; it may be compressed with gzip.

The backup is unpacked beside its place and read through: its checksums, every entry of the
journal, what searches see, documents. Only when all of that is whole it becomes the data folder.
Otherwise the folder stays as it was.`,
		Example: `  tutti restore tutti-monday.tar --data restored
  tutti --data restored`,
		Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			dir, err := dataFolder(c)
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
			for _, doubt := range data.Doubts {
				fmt.Fprintf(c.ErrOrStderr(), "It was like that when the backup was made: %v\n", doubt)
			}
			out := c.OutOrStdout()
			fmt.Fprintf(out, "%s holds the data %s: %s.\n", dir, takenAt(backup), describe(data))
			_, err = fmt.Fprintf(out, "Start with: tutti --data %s%s\n", dir, partitionsFlag(data.Partitions))
			return err
		},
	}
	addFolderFlags(c)
	return c
}

func checkCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "verify-data",
		Short: "Read through the data folder of a server that is stopped",
		Long: `Read everything in the data folder of a server that is stopped, and say what is wrong with it: what
cannot be read as it was written, gaps in the log, documents that have changed, process instances
of which the journal and searches say different things. Nothing is changed.`,
		Example: `  tutti verify-data --data /var/lib/tutti`,
		Args:    cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			dir, err := dataFolder(c)
			if err != nil {
				return err
			}
			data, err := tutti.CheckFolder(c.Context(), dir)
			if err != nil {
				return err
			}
			_, err = fmt.Fprintf(c.OutOrStdout(), "%s is whole: %s.\n", dir, describe(data))
			return err
		},
	}
	addFolderFlags(c)
	return c
}

func addFolderFlags(c *cobra.Command) {
	c.Flags().String("data", config.Default().Data, "the data folder")
	c.Flags().String("config", "", "YAML file with settings, of which the data folder counts")
}

// dataFolder is the folder that a server with the same settings would have.
func dataFolder(c *cobra.Command) (string, error) {
	cfg, _, err := config.Load(sources(c))
	if err != nil {
		return "", err
	}
	if cfg.Data == config.InMemory {
		return "", fmt.Errorf("the settings keep all data in memory: name a folder with --data")
	}
	return cfg.Data, nil
}

func openBackup(c *cobra.Command, name string) (io.ReadCloser, error) {
	if name == "-" {
		return io.NopCloser(bufio.NewReader(c.InOrStdin())), nil
	}
	return os.Open(name)
}

// checkBackup says what is in a backup, having read all of it.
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
	how := "all checksums are right"
	if !found.Sums {
		how = "it has no checksums, so only its end tells that nothing is missing"
	}
	_, err = fmt.Fprintf(c.OutOrStdout(), "%s is whole: data %s, %d files, %.1f MB; %s.\n", name, takenAt(found), found.Files, float64(found.Bytes)/1e6, how)
	return err
}

func takenAt(b tutti.BackupContent) string {
	if b.TakenAt.IsZero() {
		return "of a time that the backup does not tell"
	}
	return fmt.Sprintf("of %s, from version %s", b.TakenAt.Format(time.RFC3339), b.Version)
}

func describe(f tutti.FolderContent) string {
	return strings.Join([]string{count(int64(f.Partitions), "partition"), count(f.Running, "running process instance"),
		count(f.Ended, "finished one"), count(int64(f.Documents), "document")}, ", ")
}

func count(n int64, what string) string {
	if n == 1 {
		return "1 " + what
	}
	return fmt.Sprintf("%d %ss", n, what)
}

func partitionsFlag(partitions int) string {
	if partitions == config.Default().Partitions {
		return ""
	}
	return fmt.Sprintf(" --partitions %d", partitions)
}
