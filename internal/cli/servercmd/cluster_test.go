package servercmd

import (
	"log/slog"
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
)

func freeAddress(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().String()
}

func TestClusterCommandTransfersLeadership(t *testing.T) {
	nodes := []string{freeAddress(t), freeAddress(t)}
	dirs := []string{t.TempDir(), t.TempDir()}
	servers := make([]*server, 2)
	var starting sync.WaitGroup
	for i := range servers {
		starting.Go(func() {
			cfg := config.Default()
			cfg.Data, cfg.Listen, cfg.Management, cfg.GRPC = dirs[i], "127.0.0.1:0", "127.0.0.1:0", config.Off
			cfg.Peers, cfg.Node = nodes, nodes[i]
			s, err := startServer(t.Context(), testBuild, cfg, new(slog.LevelVar))
			if err != nil {
				t.Errorf("node %d: %v", i, err)
				return
			}
			servers[i] = s
		})
	}
	starting.Wait()
	for _, s := range servers {
		if s != nil {
			defer s.stop() //nolint:errcheck // the other may be gone already
		}
	}
	if t.Failed() {
		return
	}
	url := "--management-url=http://" + servers[1].managementListener.Addr().String()
	for _, node := range []string{"0", "1"} {
		out, err := run(t, t.Context(), "cluster", "transfer-leader", "1", node, url)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(out) {
			fields := strings.Fields(line)
			if isLeader := len(fields) == 7; fields[0] != "NODE" && isLeader != (fields[0] == node) {
				t.Errorf("after partition 1 was given to node %s:\n%s", node, out)
			}
		}
	}
	if _, err := run(t, t.Context(), "cluster", "transfer-leader", "1", "7", url); err == nil ||
		!strings.Contains(err.Error(), "no node 7") {
		t.Errorf("transfer to an unknown node: %v", err)
	}
	_ = servers[0].stop() // the cluster loses its quorum
	for out := ""; !strings.Contains(out, "too few nodes are reachable"); {
		var err error
		if out, err = run(t, t.Context(), "cluster", url); err != nil {
			t.Fatal(err)
		}
	}
	alone, _ := startTestServer(t, nil)
	if out, err := run(t, t.Context(), "cluster", "--management-url=http://"+
		alone.managementListener.Addr().String()); err != nil || !strings.Contains(out, "single-node") {
		t.Errorf("%q, %v", out, err)
	}
}

func TestFindSelf(t *testing.T) {
	nodes := []string{"one.invalid:26502", "127.0.0.1:26502", "two.invalid:26502"}
	for selector, want := range map[string]string{
		"":                  nodes[1],
		"2":                 nodes[2],
		"one.invalid":       nodes[0],
		"two.invalid:26502": nodes[2],
	} {
		if got, err := findSelf(t.Context(), nodes, selector); err != nil || got != want {
			t.Errorf("--node %q is %q, %v; expected %q", selector, got, err, want)
		}
	}
	for _, selector := range []string{"3", "-1", "three"} {
		if _, err := findSelf(t.Context(), nodes, selector); err == nil {
			t.Errorf("--node %q was accepted", selector)
		}
	}
	if _, err := findSelf(t.Context(), []string{"127.0.0.1:1", "127.0.0.1:2"}, ""); err == nil ||
		!strings.Contains(err.Error(), "--node") {
		t.Errorf("two nodes of this machine: %v", err)
	}
	for node, at := range map[string]string{"127.0.0.1:1": "127.0.0.1:1", "one:2": ":2", "localhost:3": "localhost:3"} {
		if got := peerListenAddress(node); got != at {
			t.Errorf("%s listens on %s, expected %s", node, got, at)
		}
	}
}
