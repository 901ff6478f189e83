package servercmd

import (
	"context"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/s3test"
)

func TestBackupRestoreRoundTrip(t *testing.T) {
	s, _ := startTestServer(t, func(c *config.Config) { c.Data = filepath.Join(t.TempDir(), "data") })
	if out, err := run(t, context.Background(), "demo", "--pace", "0s", "--address",
		"http://"+s.apiListener.Addr().String()); err != nil {
		t.Fatal(err, out)
	}
	management := "http://" + s.managementListener.Addr().String()
	file := filepath.Join(t.TempDir(), "backup.tar")
	if out, err := run(t, context.Background(), "backup", file, "--management-url", management); err != nil ||
		!strings.Contains(out, "Backup saved") {
		t.Fatal(err, out)
	}
	if _, err := run(t, context.Background(), "backup", file, "--management-url", management); err == nil ||
		!strings.Contains(err.Error(), "already exists") {
		t.Errorf("overwriting a backup: %v", err)
	}
	dir := filepath.Join(t.TempDir(), "restored")
	if out, err := run(t, context.Background(), "backup", "--check", file); err != nil ||
		!strings.Contains(out, "is intact") {
		t.Fatal(err, out)
	}
	if out, err := run(t, context.Background(), "restore", file, "--data", dir); err != nil ||
		!strings.Contains(out, "0 active process instances, 1 finished instance,") {
		t.Fatal(err, out)
	}
	if out, err := run(t, context.Background(), "verify-data", "--data", dir); err != nil ||
		!strings.Contains(out, "is intact: 1 partition,") {
		t.Fatal(err, out)
	}
	if _, err := run(t, context.Background(), "restore", file, "--data", dir); err == nil ||
		!strings.Contains(err.Error(), "not empty") {
		t.Errorf("restoring into a non-empty directory: %v", err)
	}
	restored, _ := startTestServer(t, func(c *config.Config) { c.Data = dir })
	response, err := http.Post("http://"+restored.apiListener.Addr().String()+"/v2/process-instances/search",
		"application/json", strings.NewReader(`{}`))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if body, _ := io.ReadAll(response.Body); !strings.Contains(string(body), `"COMPLETED"`) {
		t.Errorf("the finished instance is not in the backup: %.300s", body)
	}
}

func TestFailedBackupLeavesNoFile(t *testing.T) {
	s, _ := startTestServer(t, nil)
	file := filepath.Join(t.TempDir(), "backup.tar")
	for url, want := range map[string]string{
		"http://" + s.managementListener.Addr().String(): "in memory",
		"http://" + s.apiListener.Addr().String():        "management address",
		"http://127.0.0.1:1":                             "cannot connect",
	} {
		if _, err := run(t, context.Background(), "backup", file, "--management-url", url); err == nil ||
			!strings.Contains(err.Error(), want) {
			t.Errorf("%s: want an error containing %q, got %v", url, want, err)
		}
	}
	if left, _ := filepath.Glob(file + "*"); len(left) > 0 {
		t.Errorf("leftover files: %v", left)
	}
}

func TestManagementAPIStoresRestorableBackup(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "backups")
	s, _ := startTestServer(t, func(c *config.Config) { c.Data, c.BackupDir = filepath.Join(t.TempDir(), "data"), dir })
	management := "http://" + s.managementListener.Addr().String() + "/actuator/"
	response, err := http.Post(management+"backupRuntime", "application/json", strings.NewReader(`{"backupId": 7}`))
	if err != nil || response.StatusCode != http.StatusAccepted {
		t.Fatal(response, err)
	}
	response.Body.Close()
	for body := "IN_PROGRESS"; !strings.Contains(body, `"COMPLETED"`); body = get(t, management+"backupRuntime/7") {
		if !strings.Contains(body, "IN_PROGRESS") {
			t.Fatal(body)
		}
	}
	if metrics := get(t, management+"prometheus"); !strings.Contains(metrics, "tutti_last_backup_timestamp_seconds 1") {
		t.Error("the last backup metric is missing")
	}
	if out, err := run(t, context.Background(), "restore", filepath.Join(dir, "backup-7.tar"), "--data",
		filepath.Join(t.TempDir(), "data")); err != nil {
		t.Error(err, out)
	}
}

func get(t *testing.T, url string) string {
	t.Helper()
	response, err := http.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return string(body)
}

func TestInvalidBackupSettingsFailStartup(t *testing.T) {
	data := filepath.Join(t.TempDir(), "data")
	for want, args := range map[string][]string{
		"requires tutti.backup.dir": {"--backup-schedule", "6h"},
		"cron expression":           {"--backup-schedule", "often", "--backup-dir", t.TempDir()},
		"inside the data directory": {"--backup-dir", filepath.Join(data, "backups")},
	} {
		args = append([]string{"serve", "--data", data, "--listen", "127.0.0.1:0", "--management", "127.0.0.1:0", "--grpc",
			"off"}, args...)
		if _, err := run(t, t.Context(), args...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: want an error containing %q, got %v", args, want, err)
		}
	}
}

// A document upload could otherwise add a backup, which a restore would select as the newest.
func TestBackupsInsideADocumentStoreFailStartup(t *testing.T) {
	endpoint := s3test.New(t).URL
	t.Setenv("AWS_ACCESS_KEY_ID", "key")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "secret")
	for _, c := range []struct {
		bucket, prefix, path string
		isRefused            bool
	}{
		{s3test.Bucket, "", "", true}, {s3test.Bucket, "", "/backups", true}, {s3test.Bucket, "a", "/a/", true},
		{s3test.Bucket, "a/", "/a/b", true}, {s3test.Bucket, "a", "/ab", false}, {s3test.Bucket, "a", "", false},
		{"other", "", "", false},
	} {
		s := &server{cfg: config.Default()}
		s.cfg.BackupDir = "s3://" + s3test.Bucket + c.path + "?endpoint=" + endpoint
		s.cfg.DocumentStores = map[string]config.DocumentStore{"files": {Kind: "aws", Bucket: c.bucket, Prefix: c.prefix}}
		err := s.openBackupStore(testBuild)
		if err == nil {
			s.backups.Close()
		}
		if (err != nil) != c.isRefused || err != nil && !strings.Contains(err.Error(), "document store 'files'") {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
