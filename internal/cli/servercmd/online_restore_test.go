package servercmd

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/config"
)

// admin runs a subcommand of "tutti admin" and checks that its output or error contains want.
func (o operator) admin(args, want string) {
	o.t.Helper()
	out, err := run(o.t, o.t.Context(), strings.Fields("admin "+args+" --address "+o.url())...)
	if !strings.Contains(fmt.Sprint(out, err), want) {
		o.t.Fatalf("tutti admin %s: got %q, error %v; want %q", args, out, err, want)
	}
}

func TestOnlineRestore(t *testing.T) {
	t.Setenv("CAMUNDA_BASIC_AUTH_USERNAME", "demo")
	t.Setenv("CAMUNDA_BASIC_AUTH_PASSWORD", "demo")
	o := startOperated(t, func(c *config.Config) {
		c.Data, c.BackupDir, c.Partitions, c.Auth, c.Admin = t.TempDir(), t.TempDir(), 2, config.On, "demo:demo"
	})
	o.deploy()
	kept := o.startInstance()
	o.upload("/v2/documents?documentId=kept", "file", "text", 201)
	o.admin("backup 1", "Backup 1 is complete")
	lost := o.startInstance()
	o.admin("backup 2", "Backup 2 is complete")
	o.admin("backups", "completed")
	o.admin("restore 1", "requires the mode RECOVERING")
	o.expect("POST /actuator/exporting/pause?soft=true", "", 200, `"status":204`)
	o.admin("mode recovering", "recovering")

	o = o.restart()
	o.admin("status", "degraded. Its mode is recovering")
	o.admin("exporting", "SOFT_PAUSED")
	o.admin("exporting resume", "EXPORTING")
	o.expect("POST /v2/process-instances", startP, 503, "RECOVERING")
	o.upload("/v2/documents", "file", "text", 503)
	o.expect("GET /actuator/health/liveness", "", 200)
	if got, text := doRequest(t, http.DefaultClient, "POST", o.url()+"/login", "username=demo&password=demo", "", "",
		"Content-Type", "application/x-www-form-urlencoded"); got != 204 {
		t.Errorf("login: %d %s", got, text)
	}

	if err := os.Truncate(filepath.Join(o.cfg.BackupDir, "backup-2.tar"), 4096); err != nil {
		t.Fatal(err)
	}
	o.admin("restore 2", "was not restored")
	o.expect("GET /v2/restore", "", 200, "FAILED")
	o.expect(lost, "", 200)
	o.admin("delete-backup 2", "deleted")

	o.admin("restore 1", "Backup 1 is restored")
	o.startInstance()
	o.startInstance()
	o.expect(lost, "", 404) // its key was not reused
	o = o.restart()
	o.admin("status", "healthy. Its mode is processing")
	o.admin("rebalance", "is balanced")
	o.expect(kept, "", 200, "ACTIVE")
	o.expect("DELETE /v2/documents/kept", "", 204)
	replaced, err := tutti.CheckDataDir(t.Context(), filepath.Join(o.cfg.Data, "before-restore-2"))
	if err != nil || replaced.Running != 2 {
		t.Errorf("the replaced data has %d instances (%v), want 2", replaced.Running, err)
	}
}
