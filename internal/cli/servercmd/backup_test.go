package servercmd

import (
	"context"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
)

// TestABackupIsADataFolder copies a running server and starts another one on the copy.
func TestABackupIsADataFolder(t *testing.T) {
	s, _ := served(t, func(c *config.Config) { c.Data = filepath.Join(t.TempDir(), "data") })
	if out, err := run(t, context.Background(), "demo", "--pace", "0s", "--address", "http://"+s.apiAt.Addr().String()); err != nil {
		t.Fatal(err, out)
	}
	management := "http://" + s.manageAt.Addr().String()
	file := filepath.Join(t.TempDir(), "backup.tar")
	if out, err := run(t, context.Background(), "backup", file, "--management-url", management); err != nil || !strings.Contains(out, "has all data") {
		t.Fatal(err, out)
	}
	if _, err := run(t, context.Background(), "backup", file, "--management-url", management); err == nil || !strings.Contains(err.Error(), "exists already") {
		t.Errorf("a second one of the same name: %v", err)
	}
	dir := filepath.Join(t.TempDir(), "restored")
	if out, err := run(t, context.Background(), "backup", "--check", file); err != nil || !strings.Contains(out, "is whole") {
		t.Fatal(err, out)
	}
	if out, err := run(t, context.Background(), "restore", file, "--data", dir); err != nil || !strings.Contains(out, "0 running process instances, 1 finished one,") {
		t.Fatal(err, out)
	}
	if out, err := run(t, context.Background(), "verify-data", "--data", dir); err != nil || !strings.Contains(out, "is whole: 1 partition,") {
		t.Fatal(err, out)
	}
	if _, err := run(t, context.Background(), "restore", file, "--data", dir); err == nil || !strings.Contains(err.Error(), "not empty") {
		t.Errorf("a second one into the same folder: %v", err)
	}
	restored, _ := served(t, func(c *config.Config) { c.Data = dir })
	answer, err := http.Post("http://"+restored.apiAt.Addr().String()+"/v2/process-instances/search", "application/json", strings.NewReader(`{}`))
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if body, _ := io.ReadAll(answer.Body); !strings.Contains(string(body), `"COMPLETED"`) {
		t.Errorf("the finished instance is not in the backup: %.300s", body)
	}
}

func TestABackupThatCannotBeMade(t *testing.T) {
	s, _ := served(t, nil)
	file := filepath.Join(t.TempDir(), "backup.tar")
	for url, want := range map[string]string{
		"http://" + s.manageAt.Addr().String(): "in memory",
		"http://" + s.apiAt.Addr().String():    "management address",
		"http://127.0.0.1:1":                   "no server was reached",
	} {
		if _, err := run(t, context.Background(), "backup", file, "--management-url", url); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: expected something with %q, got %v", url, want, err)
		}
	}
	if left, _ := filepath.Glob(file + "*"); len(left) > 0 {
		t.Errorf("something was left behind: %v", left)
	}
}

// TestAServerKeepsBackups asks a running server for one in its folder, as scripts do, and restores it.
func TestAServerKeepsBackups(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "backups")
	s, _ := served(t, func(c *config.Config) { c.Data, c.BackupFolder = filepath.Join(t.TempDir(), "data"), folder })
	management := "http://" + s.manageAt.Addr().String() + "/actuator/"
	answer, err := http.Post(management+"backupRuntime", "application/json", strings.NewReader(`{"backupId": 7}`))
	if err != nil || answer.StatusCode != http.StatusAccepted {
		t.Fatal(answer, err)
	}
	answer.Body.Close()
	for body := "IN_PROGRESS"; !strings.Contains(body, `"COMPLETED"`); body = get(t, management+"backupRuntime/7") {
		if !strings.Contains(body, "IN_PROGRESS") {
			t.Fatal(body)
		}
	}
	if metrics := get(t, management+"prometheus"); !strings.Contains(metrics, "tutti_last_backup_timestamp_seconds 1") {
		t.Error("the metrics do not tell of a backup")
	}
	if out, err := run(t, context.Background(), "restore", filepath.Join(folder, "backup-7.tar"), "--data", filepath.Join(t.TempDir(), "data")); err != nil {
		t.Error(err, out)
	}
}

func get(t *testing.T, url string) string {
	t.Helper()
	answer, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(body)
}

// TestSettingsByWhichNoBackupWouldBeThere are refused at the start, not when the backup is needed.
func TestSettingsByWhichNoBackupWouldBeThere(t *testing.T) {
	data := filepath.Join(t.TempDir(), "data")
	for want, args := range map[string][]string{
		"no folder":       {"--backup-schedule", "6h"},
		"cron expression": {"--backup-schedule", "often", "--backup-dir", t.TempDir()},
		"data folder":     {"--backup-dir", filepath.Join(data, "backups")},
	} {
		args = append([]string{"serve", "--data", data, "--listen", "127.0.0.1:0", "--management", "127.0.0.1:0", "--grpc", "off"}, args...)
		if _, err := run(t, t.Context(), args...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: expected something with %q, got %v", args, want, err)
		}
	}
}
