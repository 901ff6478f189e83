package management

import (
	"context"
	"io"
	"log/slog"
	"math"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/storage/backup"
)

func newBackupClient(t *testing.T, repository *backup.Repository) func(method, path, body string) (int, string) {
	t.Helper()
	build := ReadBuild("1.2.3")
	h := Handler(Sources{
		Health:     HealthFunc(func() Report { return Report{} }),
		Registry:   NewRegistry(build),
		Build:      build,
		Level:      new(slog.LevelVar),
		Repository: repository,
	})
	return func(method, path, body string) (int, string) {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(method, "/actuator/"+path, strings.NewReader(body)))
		return w.Code, w.Body.String()
	}
}

func TestCamundaBackupEndpoints(t *testing.T) {
	release := make(chan struct{})
	repository, err := backup.OpenRepository(backup.Options{
		Dir:        t.TempDir(),
		Version:    "1.2.3",
		Partitions: func() int32 { return 2 },
		Logger:     slog.New(slog.DiscardHandler),
		Spare:      func() uint64 { return math.MaxUint64 },
		WriteArchive: func(_ context.Context, w io.Writer) error {
			<-release
			_, err := w.Write([]byte("all"))
			return err
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer repository.Close()
	call := newBackupClient(t, repository)
	expect := func(method, path, body string, status int, contents ...string) {
		t.Helper()
		got, response := call(method, path, body)
		for _, content := range contents {
			if !strings.Contains(response, content) {
				t.Errorf("%s %s: no %s in %s", method, path, content, response)
			}
		}
		if got != status {
			t.Errorf("%s %s: %d, want %d: %s", method, path, got, status, response)
		}
	}
	finished := func(path string) {
		t.Helper()
		release <- struct{}{}
		for {
			if _, response := call("GET", path, ""); !strings.Contains(response, `"state":"IN_PROGRESS"`) {
				return
			}
		}
	}
	expect("GET", "backupRuntime/state", "", 200, `"backupStates":[]`)
	expect("POST", "backupHistory", `{"backupId": 100}`, 200, `"scheduledSnapshots":["backup-100.tar"]`)
	expect("GET", "backupHistory/100", "", 200, `"backupId":100`, `"state":"IN_PROGRESS"`, `"failureReason":null`)
	finished("backupHistory/100")
	expect("GET", "backupHistory/100", "", 200, `"state":"COMPLETED"`, `"state":"SUCCESS"`)
	expect("GET", "backupRuntime/100", "", 404, `"message"`)
	expect("POST", "backupRuntime", `{"backupId": "100"}`, 202, `"backupId":100`, `"message"`)
	finished("backupRuntime/100")
	expect("GET", "backupRuntime/100", "", 200, `"state":"COMPLETED"`, `"partitionId":2`, `"brokerVersion":"1.2.3"`,
		`"createdAt":"`)
	expect("GET", "backupRuntime/state", "", 200, `"backupStates":[{"checkpointId":100,`, `"MANUAL_BACKUP"`,
		`"partitionId":2`, `"ranges":[]`)

	expect("POST", "backupRuntime", `{"backupId": 100}`, 409, `"message"`)
	expect("POST", "backupHistory", `{"backupId": 100}`, 400, `"message"`)
	expect("POST", "backupRuntime", `{"backupId": -1}`, 400, `greater than 0`)
	expect("POST", "backupRuntime", `{"backupId"`, 400, `backupId`)
	expect("POST", "backupHistory", ``, 400, `backupId`)
	expect("GET", "backupRuntime", "", 200, `[{"backupId":100`)
	expect("GET", "backups/10*", "", 200, `[{"backupId":100`)
	expect("GET", "backups/2*", "", 200, `[]`)
	expect("GET", "backupRuntime/first", "", 400, `"message"`)
	expect("DELETE", "backupRuntime/100", "", 204)
	expect("DELETE", "backupRuntime/100", "", 204)
	expect("DELETE", "backupHistory/100", "", 204)
	expect("DELETE", "backupHistory/100", "", 404, `"message"`)
	expect("GET", "backupHistory", "", 200, `[]`)
}

func TestBackupsWithoutDirectory(t *testing.T) {
	call := newBackupClient(t, nil)
	for request, want := range map[string]int{
		"POST backupRuntime": http.StatusBadRequest,
		"GET backupRuntime":  http.StatusBadRequest,
		"GET backupHistory":  http.StatusNotFound,
	} {
		method, path, _ := strings.Cut(request, " ")
		if got, response := call(method, path, `{"backupId":1}`); got != want ||
			!strings.Contains(response, "tutti.backup.dir") {
			t.Errorf("%s: %d, want %d: %s", request, got, want, response)
		}
	}
}

func TestCrossOriginBackupIsRejected(t *testing.T) {
	build := ReadBuild("1.2.3")
	h := Handler(Sources{
		Health:   HealthFunc(func() Report { return Report{} }),
		Registry: NewRegistry(build),
		Build:    build,
		Level:    new(slog.LevelVar),
	})
	r := httptest.NewRequest("POST", "/actuator/backupRuntime", nil)
	r.Header.Set("Sec-Fetch-Site", "cross-site")
	w := httptest.NewRecorder()
	if h.ServeHTTP(w, r); w.Code != http.StatusForbidden {
		t.Errorf("%d %s", w.Code, w.Body)
	}
}
