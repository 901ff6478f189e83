package pgtest

import (
	"context"
	"fmt"
	"hash/crc32"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Conn is a connection with which a test inspects or disturbs a database. An error fails the test.
type Conn struct {
	t    testing.TB
	conn *pgx.Conn
}

// Connect opens a connection that is closed when the test ends.
func Connect(t testing.TB, url string) *Conn {
	t.Helper()
	conn, err := pgx.Connect(t.Context(), url)
	check(t, err)
	t.Cleanup(func() { _ = conn.Close(context.Background()) })
	return &Conn{t, conn}
}

// Exec runs one statement, or several if there are no arguments.
func (c *Conn) Exec(sql string, args ...any) {
	c.t.Helper()
	_, err := c.conn.Exec(c.t.Context(), sql, args...)
	check(c.t, err)
}

// Int returns the result of a query for one number.
func (c *Conn) Int(query string, args ...any) (value int64) {
	c.t.Helper()
	check(c.t, c.conn.QueryRow(c.t.Context(), query, args...).Scan(&value))
	return value
}

// IsTrue evaluates an SQL condition.
func (c *Conn) IsTrue(condition string, args ...any) bool {
	c.t.Helper()
	return c.Int("SELECT count(*) WHERE "+condition, args...) == 1
}

// Await waits until an SQL condition is true.
func (c *Conn) Await(condition string, args ...any) {
	c.t.Helper()
	for deadline := time.Now().Add(timeout); !c.IsTrue(condition, args...); <-time.After(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			c.t.Fatalf("timed out waiting for %s %v", condition, args)
		}
	}
}

// IsWaiting is the condition that a backend of the database has the wait_event $1.
const IsWaiting = "EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event = $1)"

// Breakpoint blocks statements in the middle of their execution.
type Breakpoint struct {
	conn *Conn
	lock int64
}

// SetBreakpoint blocks the statements that reach an event, such as "INSERT ON example", for a row that meets condition.
func (c *Conn) SetBreakpoint(event, condition string) Breakpoint {
	c.t.Helper()
	b := Breakpoint{c, int64(crc32.ChecksumIEEE([]byte(event)))}
	c.Exec(fmt.Sprintf(`
		CREATE OR REPLACE FUNCTION public.wait_%[1]d() RETURNS trigger LANGUAGE plpgsql
			AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(%[1]d); RETURN coalesce(NEW, OLD); END';
		CREATE OR REPLACE TRIGGER wait_%[1]d BEFORE %[2]s FOR EACH ROW WHEN (%[3]s) EXECUTE FUNCTION public.wait_%[1]d();
		SELECT pg_advisory_lock(%[1]d)`, b.lock, event, condition))
	return b
}

// AwaitHit waits until a statement is blocked.
func (b Breakpoint) AwaitHit() {
	b.conn.t.Helper()
	b.conn.Await(`EXISTS (SELECT FROM pg_locks JOIN pg_database ON database = oid
		WHERE datname = current_database() AND locktype = 'advisory' AND objid::bigint = $1 AND NOT granted)`, b.lock)
}

// Release lets the blocked statements and all later ones proceed.
func (b Breakpoint) Release() { b.conn.Exec("SELECT pg_advisory_unlock($1)", b.lock) }

// RunScript runs SQL with psql, which sends the statements one at a time.
func RunScript(t testing.TB, url, script string) {
	t.Helper()
	skipUnlessInstalled(t)
	psql := exec.CommandContext(t.Context(), filepath.Join(binDir(), "psql"), "-Xq", "-v", "ON_ERROR_STOP=1", url)
	psql.Stdin = strings.NewReader(script)
	if output, err := psql.CombinedOutput(); err != nil {
		t.Fatalf("psql: %v\n%s", err, output)
	}
}
