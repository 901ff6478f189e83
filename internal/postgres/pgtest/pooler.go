package pgtest

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const poolerConfig = `[databases]
* = host=127.0.0.1 port=%d user=postgres
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = %d
unix_socket_dir =
auth_type = any
pool_mode = transaction
server_round_robin = 1
server_login_retry = 1
max_client_conn = 300
`

// StartPooler starts PgBouncer in transaction mode in front of s, and returns its host and port.
func (s *Server) StartPooler() string { return s.startPooler(s.t) }

func (s *Server) startPooler(t testing.TB) string {
	t.Helper()
	program, err := exec.LookPath("pgbouncer")
	if err != nil {
		program, err = exec.LookPath("/usr/sbin/pgbouncer")
	}
	if err != nil {
		t.Skip("this test needs PgBouncer: run `make postgres` or `brew install pgbouncer`")
	}
	var lastLine string
	for range 10 {
		port := randomPort()
		config := filepath.Join(s.dir, fmt.Sprintf("pgbouncer-%d.ini", port))
		check(t, os.WriteFile(config, fmt.Appendf(nil, poolerConfig, s.port, port), 0o644))
		// The shell stops the pooler when its input is closed, even if the test process is killed.
		cmd := exec.Command("sh", "-c", `"$0" "$1" & exec 2>&-; read line; kill -9 $!; wait`, program, config)
		cmd.Dir, cmd.SysProcAttr = s.dir, s.account
		input, err := cmd.StdinPipe()
		check(t, err)
		log, err := cmd.StderrPipe()
		check(t, err)
		check(t, cmd.Start())
		t.Cleanup(func() {
			_ = input.Close()
			_ = cmd.Wait()
		})
		for lines := bufio.NewScanner(log); lines.Scan(); {
			if lastLine = lines.Text(); strings.Contains(lastLine, "process up") {
				go func() { _, _ = io.Copy(io.Discard, log) }()
				return fmt.Sprint("127.0.0.1:", port)
			}
		}
	}
	t.Fatalf("PgBouncer did not start: %s", lastLine)
	return ""
}
