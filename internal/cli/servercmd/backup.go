package servercmd

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/internal/config"
)

func backupCommand(version string) *cobra.Command {
	var url string
	var check bool
	c := &cobra.Command{
		Use:   "backup FILE",
		Short: "Back up a running server or a database",
		Long: `Write a consistent snapshot of a running server to a tar archive, without interrupting the
server. FILE is a path, "-" for standard output, or an s3://, gs:// or azblob:// URL. Restore the
archive with "tutti restore".

If a database is configured and --management-url is not given, read the database directly. Its nodes
may be running or stopped.

With --check, verify an existing backup instead.

` + managementCredentialsHelp,
		Example: `  tutti backup tutti-monday.tar
  tutti backup --database postgres://tutti@db/tutti s3://backups/monday.tar
  tutti backup --check tutti-monday.tar
  tutti restore tutti-monday.tar --data restored`,
		Args: cobra.ExactArgs(1),
		RunE: func(c *cobra.Command, args []string) error {
			if check {
				return checkBackup(c, args[0])
			}
			return saveBackup(c, args[0], func(w io.Writer) error {
				if !c.Flags().Changed("management-url") {
					cfg, _, err := config.Load(configSources(c))
					if err != nil {
						return err
					}
					if cfg.Database != "" {
						return backUpDatabase(c, cfg, version, w)
					}
				}
				return fetchBackup(c.Context(), url, w)
			})
		},
	}
	c.Flags().StringVar(&url, "management-url", "http://"+config.Default().Management, "management URL of the server")
	c.Flags().BoolVar(&check, "check", false, "verify the existing backup FILE")
	c.Flags().String("config", "", "YAML configuration file")
	addDatabaseFlags(c, "management-url")
	return c
}

// fetchBackup asks the management server at url to create a backup and streams it to out.
func fetchBackup(ctx context.Context, url string, out io.Writer) error {
	response, err := callManagement(ctx, http.MethodPost, url, "/actuator/backup")
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		var body struct{ Error string }
		if json.NewDecoder(response.Body).Decode(&body) != nil || body.Error == "" {
			body.Error = "unexpected response " + response.Status + "; check that --management-url is the management address"
		}
		return fmt.Errorf("backup failed: %s", body.Error)
	}
	size, err := io.Copy(out, response.Body)
	if err != nil {
		return fmt.Errorf("backup interrupted after %d bytes: %w", size, err)
	}
	return nil
}
