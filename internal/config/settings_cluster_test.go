package config

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestPeerList(t *testing.T) {
	c, warnings, err := load(t, "", nil, map[string]string{"peers": "one:7000, two ,10.0.0.3:26502", "node": "1"})
	if err != nil || len(warnings) > 0 {
		t.Fatal(warnings, err)
	}
	if want := []string{"one:7000", "two:26502", "10.0.0.3:26502"}; !slices.Equal(c.Peers, want) || c.Node != "1" {
		t.Errorf("nodes are %v and this one is %q, expected %v", c.Peers, c.Node, want)
	}
	c, _, err = load(t, "", []string{"ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS=a:26502,b:26502",
		"ZEEBE_BROKER_CLUSTER_NODEID=1"}, nil)
	if err != nil || len(c.Peers) != 2 || c.Node != "1" {
		t.Errorf("with Camunda 8 names: %v, %q, %v", c.Peers, c.Node, err)
	}
	for _, wrong := range []string{"one:two:three", ":26502", "one:0"} {
		if _, _, err := load(t, "", nil, map[string]string{"peers": wrong}); err == nil ||
			!strings.Contains(err.Error(), "host:port") {
			t.Errorf("%q as nodes gives %v", wrong, err)
		}
	}
}

func TestNodeListenRequiresHostAndPort(t *testing.T) {
	c, _, err := load(t, "", nil, map[string]string{"node-listen": "127.0.0.1:7000"})
	if err != nil || c.NodeListen != "127.0.0.1:7000" {
		t.Errorf("%q, %v", c.NodeListen, err)
	}
	if _, _, err := load(t, "", nil, map[string]string{"node-listen": "7000"}); err == nil ||
		!strings.Contains(err.Error(), "host:port") {
		t.Errorf("a port alone gives %v", err)
	}
}

func TestClusterSecretFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "secret")
	if _, _, err := load(t, "", nil, map[string]string{"cluster-secret-file": file}); err == nil {
		t.Error("a missing file was accepted")
	}
	if err := os.WriteFile(file, []byte("only we know\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c, _, err := load(t, "", nil, map[string]string{"cluster-secret-file": file})
	if err != nil || !strings.Contains(string(c.ClusterSecret), "only we know") {
		t.Errorf("%q, %v", c.ClusterSecret, err)
	}
}
