//go:build integration

package export

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/tutti-io/tutti/internal/stream"
)

var binaryFlag = flag.String("export.binary", "", "server binary; built if empty")

func buildServer(t testing.TB) string {
	if *binaryFlag != "" {
		return *binaryFlag
	}
	path := filepath.Join(t.TempDir(), "tutti")
	if out, err := exec.Command("go", "build", "-o", path, "../../cmd/tutti").CombinedOutput(); err != nil {
		t.Fatalf("build the server: %v\n%s", err, out)
	}
	return path
}

// server is a Tutti process that gets a new address at each start.
type server struct {
	*process
	command []string
	url     atomic.Value
}

// newServer prepares a server. exporters holds the entries of the YAML flow mapping tutti.exporters.
func newServer(t testing.TB, binary string, partitions int, exporters string) *server {
	return &server{command: []string{binary, "serve", "--data", t.TempDir(), "--partitions", fmt.Sprint(partitions),
		"--listen", "127.0.0.1:0", "--management", "off", "--grpc", "off",
		"--config", writeFile(t, "tutti.exporters: {"+exporters+"}")}}
}

func (s *server) tryStart(t testing.TB) bool {
	var ready []string
	if s.process, ready = startProcess(t, `msg=Ready\..* api=(\S+)\s`, s.command...); ready != nil {
		s.url.Store(ready[1])
	}
	return ready != nil
}

func (s *server) start(t testing.TB) {
	if !s.tryStart(t) {
		t.Fatal("the server exited")
	}
}

// run runs a client command against the server and returns its standard output.
func (s *server) run(t testing.TB, args ...string) []byte {
	cmd := exec.Command(s.command[0], args...)
	var stderr strings.Builder
	cmd.Env, cmd.Stderr = append(cmd.Environ(), fmt.Sprint("CAMUNDA_REST_ADDRESS=", s.url.Load())), &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("%v: %v\n%s%s", args, err, out, &stderr)
	}
	return out
}

// call sends a request and decodes the response into result, unless that is nil.
func (s *server) call(method, path, body string, result any) error {
	request, err := http.NewRequest(method, s.url.Load().(string)+path, strings.NewReader(body))
	if err != nil {
		return err
	}
	request.Header.Set("Content-Type", "application/json")
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if response.StatusCode >= 300 {
		return fmt.Errorf("%s: %s", path, text)
	}
	if err != nil || result == nil {
		return err
	}
	return json.Unmarshal(text, result)
}

// searchAll returns all entities of a type, such as "user-task".
func (s *server) searchAll(t testing.TB, entity string) (all []map[string]any) {
	for after := ""; ; {
		var result struct {
			Items []map[string]any
			Page  struct{ EndCursor string }
		}
		waitFor(t, "a search", func() bool { // it fails while a partition has no leader
			return s.call("POST", "/v2/"+entity+"s/search", `{"page":{"limit":1000`+after+`}}`, &result) == nil
		})
		if all = append(all, result.Items...); len(result.Items) < 1000 {
			return all
		}
		after = fmt.Sprintf(`,"after":%q`, result.Page.EndCursor)
	}
}

// waitExported waits until no exporter has a backlog.
func (s *server) waitExported(t testing.TB) {
	waitFor(t, "the exporters to catch up", func() bool {
		var all []stream.ExporterStatus
		return s.call("GET", "/console/exporters", "", &all) == nil &&
			!slices.ContainsFunc(all, func(e stream.ExporterStatus) bool { return e.BacklogBatches > 0 })
	})
}
