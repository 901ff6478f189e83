package sqlite

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/url"
	"path/filepath"
	"strings"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"
)

// Suffixes of the files that SQLite creates next to the database file.
const (
	WALSuffix          = "-wal"
	SharedMemorySuffix = "-shm"
)

const (
	// BeginWrite starts a transaction and takes the write lock immediately.
	BeginWrite = "BEGIN IMMEDIATE"
	// Checkpoint copies as much of the write-ahead log into the database as is possible without blocking.
	Checkpoint = "PRAGMA wal_checkpoint(PASSIVE)"
	// CheckpointAndTruncate copies the whole write-ahead log into the database and empties the log.
	CheckpointAndTruncate = "PRAGMA wal_checkpoint(TRUNCATE)"
	// CopyToFile writes a consistent copy of the database to the empty file that its parameter names.
	CopyToFile = "VACUUM INTO ?"
	// CountPages selects the number of free pages and the total number of pages.
	CountPages = "SELECT freelist_count, page_count FROM pragma_freelist_count, pragma_page_count"
)

// ReleasePages returns the statement that releases up to n free pages to the file system.
func ReleasePages(n int) string { return fmt.Sprintf("PRAGMA incremental_vacuum(%d)", n) }

// DefaultCacheKiB is the size of SQLite's default page cache.
const DefaultCacheKiB = 2000

// OpenReadWrite opens or creates a database in WAL mode, with a page cache of cacheKiB per connection. The caller must
// run the checkpoints. A database that is not durable is never synced.
func OpenReadWrite(ctx context.Context, file string, cacheKiB int64, isDurable bool) (*sql.DB, error) {
	synchronous := "synchronous(off)"
	if isDurable {
		synchronous = "synchronous(normal)"
	}
	db, err := open(file, "rwc", cacheKiB, synchronous, "wal_autocheckpoint(0)", "journal_size_limit(67108864)")
	if err != nil {
		return nil, err
	}
	// The file stores these two settings. Setting them takes the write lock, so a connection that is opened later must
	// not repeat it: it would wait for a busy writer until its timeout.
	if _, err := db.ExecContext(ctx, "PRAGMA auto_vacuum = incremental; PRAGMA journal_mode = wal"); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}

// OpenReadOnly opens an existing database for queries, with a page cache of cacheKiB per connection.
func OpenReadOnly(file string, cacheKiB int64) (*sql.DB, error) {
	return open(file, "ro", cacheKiB, "query_only(1)")
}

func open(file, mode string, cacheKiB int64, pragmas ...string) (*sql.DB, error) {
	path := (&url.URL{Path: filepath.ToSlash(file)}).EscapedPath()
	pragmas = append(pragmas, "busy_timeout(10000)", "temp_store(memory)")
	return sql.Open("sqlite", fmt.Sprintf("file:%s?mode=%s&_pragma=cache_size(-%d)&_pragma=%s",
		path, mode, cacheKiB, strings.Join(pragmas, "&_pragma=")))
}

// Querier is implemented by sql.DB and sql.Conn.
type Querier interface {
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// CheckPages verifies the structure of every page. IsCorrupt is true for the error if it finds damage.
func CheckPages(ctx context.Context, db Querier) error {
	return check(ctx, db, "PRAGMA quick_check(1)")
}

// CheckPagesAndIndexes is like CheckPages, but also verifies that each index matches its table.
func CheckPagesAndIndexes(ctx context.Context, db Querier) error {
	return check(ctx, db, "PRAGMA integrity_check(1)")
}

var errCheckFailed = errors.New("integrity check failed")

func check(ctx context.Context, db Querier, pragma string) error {
	var result string
	if err := db.QueryRowContext(ctx, pragma).Scan(&result); err != nil || result == "ok" {
		return err
	}
	return fmt.Errorf("%w: %s", errCheckFailed, strings.Join(strings.Fields(result), " "))
}

// IsCorrupt reports whether an error means that the database file is damaged.
func IsCorrupt(err error) bool {
	// SQLite does not enforce column types, so a value of the wrong type can be the only sign of damage.
	hasWrongType := err != nil && strings.Contains(err.Error(), "sql: Scan error")
	return hasWrongType || errors.Is(err, errCheckFailed) ||
		hasCode(err, sqlite3.SQLITE_CORRUPT) || hasCode(err, sqlite3.SQLITE_NOTADB)
}

// IsDiskFull reports whether an error means that the database file cannot grow.
func IsDiskFull(err error) bool { return hasCode(err, sqlite3.SQLITE_FULL) }

func hasCode(err error, primaryCode int) bool {
	var driverErr *sqlite.Error
	return errors.As(err, &driverErr) && driverErr.Code()&0xff == primaryCode
}
