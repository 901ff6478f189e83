package clientcmd

import (
	"bufio"
	"context"
	"io"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti/tuttitest"
)

func TestWatchRedeploysAfterInvalidModel(t *testing.T) {
	server := httptest.NewServer(tuttitest.New(t).Handler())
	defer server.Close()
	model, err := os.ReadFile("../../../examples/expense.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "expense.bpmn")
	save := func(text string) {
		t.Helper()
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	save(string(model))

	program := &cobra.Command{Use: "tutti", SilenceUsage: true, SilenceErrors: true}
	addTo(program, system{now: time.Now, lookupEnv: func(name string) (string, bool) {
		return server.URL, name == "CAMUNDA_REST_ADDRESS"
	}})
	screen, out := io.Pipe()
	program.SetArgs([]string{"deploy", "--watch", filepath.Dir(file)})
	program.SetOut(out)
	program.SetErr(out)
	ctx, interrupt := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- program.ExecuteContext(ctx) }()

	lines := bufio.NewScanner(screen)
	expectOutput := func(want string) {
		t.Helper()
		var all []string
		for lines.Scan() {
			if all = append(all, lines.Text()); strings.HasPrefix(lines.Text(), "Watching") {
				break
			}
		}
		if text := strings.Join(all, "\n"); !strings.Contains(text, want) {
			t.Errorf("got\n%s\nwant %s", text, want)
		}
	}
	expectOutput("process    expense   1")
	save(strings.ReplaceAll(string(model), "sequenceFlow", "sequenceFlood"))
	expectOutput("expense.bpmn")
	save(strings.ReplaceAll(string(model), "Approve", "Look at"))
	expectOutput("process    expense   2")
	interrupt()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}
