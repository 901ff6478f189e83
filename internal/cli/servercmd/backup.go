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
		Short: "Copy the data of a running server into an archive",
		Long: `Copy the data of a running server, as it is at one moment, into a tar archive. The server
goes on meanwhile. "-" writes to standard output. "tutti restore" makes a data folder of it.

With --check it makes none, but reads one that is there and says whether it is whole.`,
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
			size, err := backupTo(c.Context(), url, args[0])
			if err == nil {
				_, err = fmt.Fprintf(c.OutOrStdout(), "%s has all data, %.1f MB.\n", args[0], float64(size)/1e6)
			}
			return err
		},
	}
	c.Flags().StringVar(&url, "management-url", "http://"+config.Default().Management, "the server's management address")
	c.Flags().BoolVar(&check, "check", false, "read the backup FILE and say whether it is whole")
	return c
}

// backupTo writes to a file of another name until all is there, so that what has the name is whole.
func backupTo(ctx context.Context, url, file string) (size int64, err error) {
	if _, err := os.Stat(file); !errors.Is(err, fs.ErrNotExist) {
		return 0, fmt.Errorf("%s exists already: choose another name, or remove it", file)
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

func fetchBackup(ctx context.Context, url string, out io.Writer) (size int64, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(url, "/")+"/actuator/backup", nil)
	if err != nil {
		return 0, err
	}
	answer, err := http.DefaultClient.Do(request)
	if err != nil {
		return 0, fmt.Errorf("no server was reached, --management-url names its management address: %w", err)
	}
	defer answer.Body.Close()
	if answer.StatusCode != http.StatusOK {
		var said struct{ Error string }
		if json.NewDecoder(answer.Body).Decode(&said) != nil || said.Error == "" {
			said.Error = "it answered " + answer.Status + "; is that the management address of this version?"
		}
		return 0, fmt.Errorf("the server gave no backup: %s", said.Error)
	}
	size, err = io.Copy(out, answer.Body)
	if err != nil {
		return size, fmt.Errorf("the backup was cut short after %d bytes: %w", size, err)
	}
	return size, nil
}
