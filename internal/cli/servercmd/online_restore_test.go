package servercmd

import (
	"encoding/json"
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

func TestSuspensionAndLeasesSurviveRestore(t *testing.T) {
	o := startOperated(t, func(c *config.Config) { c.Data, c.BackupDir = t.TempDir(), t.TempDir() })
	const activation = `{"type":"work","timeout":3600000,"maxJobsToActivate":9,"requestTimeout":-1,"withLease":%t}`
	lease := func() (job, token string) {
		t.Helper()
		var response struct {
			Jobs []struct{ JobKey, JobLeaseToken string }
		}
		text := o.expect("POST /v2/jobs/activation", fmt.Sprintf(activation, true), 200)
		if err := json.Unmarshal([]byte(text), &response); err != nil || len(response.Jobs) != 1 {
			t.Fatalf("got %s, want one job", text)
		}
		return "POST /v2/jobs/" + response.Jobs[0].JobKey, `"jobLeaseToken":"` + response.Jobs[0].JobLeaseToken + `"`
	}
	o.deploy()
	suspended, leased := o.startInstance(), o.startInstance()
	change := strings.Replace(suspended, "GET", "POST", 1)
	o.expect(change+"/suspension", "{}", 204)
	job, token := lease()
	o.admin("backup 1", "is complete")

	o.expect(job+"/failure", `{"retries":1,`+token+`}`, 204)
	_, laterToken := lease()
	o.expect(change+"/resumption", "{}", 204)
	o.admin("mode recovering", "recovering")
	o.admin("restore 1", "is restored")
	o = o.restart()

	o.expect(suspended, "", 200, `"state":"SUSPENDED"`, `"suspendedDate":"`)
	o.expect(job+"/completion", "{}", 409)
	o.expect(job+"/completion", "{"+laterToken+"}", 409)
	o.expect(job+"/failure", `{"retries":1,`+token+`}`, 204)
	o.expect("POST /v2/jobs/activation", fmt.Sprintf(activation, false), 200, `"jobs":[]`)
	_, token = lease()
	o.expect(job+"/completion", "{"+laterToken+"}", 409)
	o.expect(job+"/completion", "{"+token+"}", 204)
	o.expect(leased, "", 200, "COMPLETED")

	o.expect(change+"/resumption", "{}", 204)
	job, token = lease()
	o.expect(job+"/completion", "{"+token+"}", 204)
	o.expect(suspended, "", 200, "COMPLETED")
}
