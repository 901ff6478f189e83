// Package postgres stores a cluster in PostgreSQL 15 or later: logs, snapshots, leases, documents and, in package
// readmodel, the read model. It implements package database. schema.sql has the tables and the multi-step statements.
//
// The code uses no extension and no session state, so it works through a pooler in transaction mode.
package postgres

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/tutti-io/tutti/internal/service"
)

// Connection limits of a node. Separate pools keep slow searches and uploads from delaying appends and renewals.
const (
	leaseConnections   = 2
	logConnections     = 3
	generalConnections = 4
	searchConnections  = 6 // default of the URL parameter pool_max_conns
)

// Options configures a DB.
type Options struct {
	URL           string // postgres://…; the PG* environment variables and the password file supply what it omits
	SkipMigration bool   // makes Join fail instead of creating or upgrading the schema
	Logger        *slog.Logger
}

// DB holds the connection pools of a process. It is safe for concurrent use.
type DB struct {
	opts                        Options
	name                        string // host, port and database, for messages
	lease, log, general, search *pgxpool.Pool

	background   *service.Group
	watchdog     sync.Once
	indexBuild   sync.Once
	acknowledged acknowledgedRows
}

// Open validates the URL without connecting. No error of this package contains the password.
func Open(o Options) (*DB, error) {
	config, err := parseURL(o.URL)
	if err != nil {
		return nil, err
	}
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	server := config.ConnConfig
	db := &DB{opts: o, background: service.NewGroup()}
	db.name = net.JoinHostPort(server.Host, strconv.Itoa(int(server.Port))) + "/" + server.Database
	for pool, size := range map[**pgxpool.Pool]int32{
		&db.lease: leaseConnections, &db.log: logConnections, &db.general: generalConnections, &db.search: config.MaxConns,
	} {
		sized := config.Copy()
		sized.MaxConns = size
		if *pool, err = pgxpool.NewWithConfig(context.Background(), sized); err != nil {
			return nil, err
		}
	}
	return db, nil
}

func parseURL(url string) (*pgxpool.Config, error) {
	config, err := pgxpool.ParseConfig(url)
	scheme, rest, _ := strings.Cut(url, "://")
	end := strings.IndexAny(rest, "/?#@")
	// With an unescaped separator in the password, a part of it would be taken for the host or database and logged.
	// So would a password parameter that does not follow a question mark.
	beforeParameters, _, _ := strings.Cut(rest[strings.LastIndex(rest, "@")+1:], "?")
	exposesPassword := end >= 0 && strings.Contains(rest[end+1:], "@") || strings.Contains(beforeParameters, "password=")
	if err != nil || scheme != "postgres" && scheme != "postgresql" || exposesPassword {
		return nil, errors.New("invalid database URL: expected postgres://USER:PASSWORD@HOST:PORT/DATABASE with " +
			"special characters percent-encoded, valid parameters and readable certificate files")
	}
	if !strings.Contains(url, "pool_max_conns=") {
		config.MaxConns = searchConnections
	}
	config.MaxConnIdleTime = time.Minute
	server := config.ConnConfig
	server.DefaultQueryExecMode = pgx.QueryExecModeCacheDescribe // named statements are session state
	server.OnNotice = recordWarning
	if server.ConnectTimeout == 0 {
		server.ConnectTimeout = 5 * time.Second
	}
	if config.PingTimeout == 0 { // a firewall may drop an idle connection silently
		config.PingTimeout = server.ConnectTimeout
	}
	if server.RuntimeParams["application_name"] == "" {
		server.RuntimeParams["application_name"] = "tutti"
	}
	return config, nil
}

// String returns the host, port and name of the database.
func (db *DB) String() string { return db.name }

func (db *DB) pools() []*pgxpool.Pool {
	return []*pgxpool.Pool{db.lease, db.log, db.general, db.search}
}

// resetPools discards all connections. Those to a server that has vanished would each cost a caller its time limit.
func (db *DB) resetPools() {
	for _, pool := range db.pools() {
		pool.Reset()
	}
}

// closeTimeout limits the wait for connections to an unresponsive server.
const closeTimeout = time.Second

// Close closes all connections.
func (db *DB) Close() {
	db.background.Stop()
	db.background.Wait()
	ctx, done := context.WithTimeout(context.Background(), closeTimeout)
	go func() {
		defer done()
		for _, pool := range db.pools() {
			pool.Close()
		}
	}()
	<-ctx.Done()
}

// terminateStalled ends Tutti's own backends that hold write locks while their client has been silent for $1. No
// timeout of the server ends a transaction whose client vanished between two protocol messages. It is not a function
// of the schema, because the stalled transaction may be the one that creates the schema.
const terminateStalled = `SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
	WHERE datname = current_database() AND usename = session_user
		AND application_name = current_setting('application_name') AND backend_xid IS NOT NULL
		AND wait_event IN ('ClientRead', 'ClientWrite') AND state_change < clock_timestamp() - $1::interval`

// startWatchdog periodically ends the transactions of nodes that have been silent for a lease, because their locks
// would block a takeover.
func (db *DB) startWatchdog(lease time.Duration) {
	db.background.Every(lease/3, func() {
		ctx, cancel := context.WithTimeout(db.background.Context(), lease)
		defer cancel()
		var count int64
		// The renewal reports a database that is unavailable.
		if db.lease.QueryRow(ctx, terminateStalled, lease).Scan(&count) == nil && count > 0 {
			db.opts.Logger.Warn("Terminated database connections of an unresponsive node.", "connections", count)
		}
	})
}

// explain adds the database's name and advice for the operator to an error of the driver.
func (db *DB) explain(err error) error {
	if err == nil || errors.Is(err, context.Canceled) {
		return err
	}
	if codeOf(err) == codeReadOnly { // new connections may reach the new primary
		db.resetPools()
	}
	return fmt.Errorf("the database %s %s: %w", db.name, diagnose(err), err)
}
