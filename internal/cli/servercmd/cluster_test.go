//go:build integration

package servercmd

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/internal/s3test"
)

func TestClusterCommandTransfersLeadership(t *testing.T) {
	database, servers := pgtest.URL(t), make([]*server, 2)
	for i := range servers {
		servers[i], _ = startTestServer(t, func(c *config.Config) {
			c.Database, c.Data, c.Partitions, c.Lease = database, t.TempDir(), 1, time.Minute
		})
	}
	url := "--management-url=http://" + servers[1].managementListener.Addr().String()
	for _, node := range []string{"0", "1"} {
		out, err := run(t, t.Context(), "cluster", "transfer-leader", "1", node, url)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(out) {
			fields := strings.Fields(line)
			if isLeader := len(fields) == 6; fields[0] != "NODE" && isLeader != (fields[0] == node) {
				t.Errorf("after partition 1 was given to node %s:\n%s", node, out)
			}
		}
	}
	if _, err := run(t, t.Context(), "cluster", "transfer-leader", "1", "7", url); err == nil ||
		!strings.Contains(err.Error(), "no node 7") {
		t.Errorf("transfer to an unknown node: %v", err)
	}
	alone, _ := startTestServer(t, nil)
	if out, err := run(t, t.Context(), "cluster", "--management-url=http://"+
		alone.managementListener.Addr().String()); err != nil || !strings.Contains(out, "single-node") {
		t.Errorf("%q, %v", out, err)
	}
}

// The node cannot know whether the caller's access was revoked, and a bucket would still serve it.
func TestNodeWithoutItsDatabaseAcceptsNoCredentials(t *testing.T) {
	database, bucket := pgtest.URL(t), s3test.New(t)
	o := startOperated(t, func(c *config.Config) {
		c.Database, c.Data, c.Partitions, c.Auth, c.Admin = database, t.TempDir(), 1, config.On, "demo:demo"
		c.DocumentStore, c.DocumentStores = "files", map[string]config.DocumentStore{"files": {
			Kind: "aws", Bucket: s3test.Bucket, Endpoint: bucket.URL, AccessKey: "key", SecretKey: "secret",
		}}
	})
	o.upload("/v2/documents?documentId=a", "file", "hello", 201)
	download := fmt.Sprintf("GET /v2/documents/a?contentHash=%x", sha256.Sum256([]byte("hello")))
	o.expect(download, "", 200, "hello")

	conn := connect(t, database)
	execute := func(statement string) {
		if _, err := conn.Exec(t.Context(), statement); err != nil {
			t.Fatal(err)
		}
	}
	execute("ALTER FUNCTION tutti.check_session RENAME TO unavailable") // fails all statements of the node
	// The node accepts credentials until its lease has expired.
	o.repeatUntil(download, "", "cannot verify the caller")
	execute("ALTER FUNCTION tutti.unavailable RENAME TO check_session")
	o.repeatUntil(download, "", "hello")
}
