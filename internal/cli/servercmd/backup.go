package servercmd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/config"
)

func backupCommand() *cobra.Command {
	var url string
	var check bool
	c := &cobra.Command{
		Use:   "backup FILE",
		Short: "Back up a running server",
		Long: `Write a consistent snapshot of a running server to a tar archive, without interrupting the
server. Use "-" for standard output. Restore the archive with "tutti restore".

With --check, verify an existing backup instead.`,
		Example: `  tutti backup tutti-monday.tar
  tutti backup --check tutti-monday.tar
  tutti restore tutti-monday.tar --data restored`,
		Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if check {
				return checkBackup(c, args[0])
			}
			if args[0] == "-" {
				_, err := fetchBackup(c.Context(), url, c.OutOrStdout())
				return err
			}
			size, err := downloadBackup(c.Context(), url, args[0])
			if err == nil {
				_, err = fmt.Fprintf(c.OutOrStdout(), "Backup saved to %s (%.1f MB).\n", args[0], float64(size)/1e6)
			}
			return err
		},
	}
	c.Flags().StringVar(&url, "management-url", "http://"+config.Default().Management, "management URL of the server")
	c.Flags().BoolVar(&check, "check", false, "verify the existing backup FILE")
	return c
}

// downloadBackup saves a backup to a temporary file and renames it when complete.
func downloadBackup(ctx context.Context, url, file string) (size int64, err error) {
	if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
		return 0, fmt.Errorf("%s already exists: choose another name or remove it", file)
	}
	part := file + ".part"
	out, err := os.OpenFile(part, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return 0, err
	}
	defer func() {
		if err != nil {
			_ = os.Remove(part)
		}
	}()
	size, err = fetchBackup(ctx, url, out)
	if err = errors.Join(err, out.Sync(), out.Close()); err != nil {
		return 0, err
	}
	return size, os.Rename(part, file)
}

// fetchBackup asks the management server at url to create a backup and streams it to out.
func fetchBackup(ctx context.Context, url string, out io.Writer) (size int64, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(url, "/")+"/actuator/backup", nil)
	if err != nil {
		return 0, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, fmt.Errorf("cannot connect to the server; check --management-url: %w", err)
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		var body struct{ Error string }
		if json.NewDecoder(response.Body).Decode(&body) != nil || body.Error == "" {
			body.Error = "unexpected response " + response.Status + "; check that --management-url is the management address"
		}
		return 0, fmt.Errorf("backup failed: %s", body.Error)
	}
	size, err = io.Copy(out, response.Body)
	if err != nil {
		return size, fmt.Errorf("backup interrupted after %d bytes: %w", size, err)
	}
	return size, nil
}
