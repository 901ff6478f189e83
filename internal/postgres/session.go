package postgres

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"net/netip"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/postgres/readmodel"
	"github.com/tutti-io/tutti/internal/service"
)

// session is the state that the parts of a database.Session share.
type session struct {
	db    *DB
	guard string // statement that fails once the session has ended
	ctx   context.Context
	end   context.CancelCauseFunc
}

// clusterRow is the row of tutti.cluster, with the incarnation of the server that returned it.
type clusterRow struct {
	ID          string
	Secret      []byte
	Level       int32
	Generation  int64
	Incarnation int64
}

// Join implements database.Database.
func (db *DB) Join(
	ctx context.Context, self database.Node, partitions int32, lease time.Duration,
) (*database.Session, error) {
	db.watchdog.Do(func() { db.startWatchdog(lease) })
	var cluster clusterRow
	err := db.withClusterLock(ctx, func(tx pgx.Tx) (err error) {
		if _, err := ensureSchema(ctx, tx, !db.opts.SkipMigration); err != nil {
			return err
		}
		if cluster, err = ensureCluster(ctx, tx, partitions); err != nil {
			return err
		}
		if err := db.reportLostBatches(ctx, tx, cluster.Generation); err != nil {
			return err
		}
		return register(ctx, tx, self, lease)
	})
	if isLockConflict(err) { // wait here, because the caller's own retry delay is too short
		service.Sleep(ctx, lockRetryDelay)
		return nil, fmt.Errorf("another transaction in the database %s, such as a backup or a report, holds a lock that "+
			"this node needs to upgrade the schema or to join: %w", db.name, err)
	}
	if err != nil {
		return nil, db.explain(err)
	}
	db.indexBuild.Do(func() { db.background.Go(db.buildIndexesWithRetry) })
	guard := fmt.Sprintf("SELECT tutti.check_session(%d, %d)", cluster.Incarnation, cluster.Generation)
	s := &session{db: db, guard: guard}
	s.ctx, s.end = context.WithCancelCause(context.Background())
	general := s.executor(db.general)
	log := &logStore{urgent: s.executor(db.log), run: general, acknowledged: &db.acknowledged}
	return &database.Session{
		ClusterID: cluster.ID,
		Secret:    cluster.Secret,
		Context:   s.ctx,
		Leases:    &leases{renew: s.executor(db.lease), run: general, self: self.ID, duration: lease},
		Log:       log,
		Snapshots: snapshotStore{blobStore{general}},
		Stream:    streamSource{log},
		Documents: documentStore{blobStore: blobStore{general}},
		ReadModel: readmodel.New(readmodel.Options{Writer: db.general, Readers: db.search, Guard: s.guard}),
		Admin:     admin{s, blobStore{general}},
	}, nil
}

// ensureCluster returns the cluster, creating it if necessary.
func ensureCluster(ctx context.Context, tx pgx.Tx, partitions int32) (clusterRow, error) {
	cluster, err := readCluster(ctx, tx)
	if !errors.Is(err, pgx.ErrNoRows) {
		return cluster, err
	}
	if err := createPartitions(ctx, tx, partitions); err != nil {
		return cluster, err
	}
	if err := createCluster(ctx, tx); err != nil {
		return cluster, err
	}
	return readCluster(ctx, tx)
}

// readCluster returns pgx.ErrNoRows if no cluster exists.
func readCluster(ctx context.Context, tx pgx.Tx) (clusterRow, error) {
	rows, _ := tx.Query(ctx, "SELECT id, secret, level, generation, tutti.incarnation() FROM tutti.cluster")
	cluster, err := pgx.CollectOneRow(rows, pgx.RowToStructByPos[clusterRow])
	if cluster.Level > featureLevel {
		err = fmt.Errorf("the cluster uses feature level %d, which is too new for this program (level %d): upgrade Tutti",
			cluster.Level, featureLevel)
	}
	return cluster, err
}

// createCluster writes the row of a new cluster. Its generation starts at the current time, so that it differs from
// that of a cluster that was dropped.
func createCluster(ctx context.Context, tx pgx.Tx) error {
	_, err := tx.Exec(ctx, "INSERT INTO tutti.cluster (id, secret, level, generation) VALUES ($1, $2, $3, $4)",
		newClusterID(), randomBytes(32), featureLevel, time.Now().UnixMicro())
	return err
}

func newClusterID() string { return hex.EncodeToString(randomBytes(16)) }

func randomBytes(n int) []byte {
	b := make([]byte, n)
	_, _ = rand.Read(b) // never fails
	return b
}

// createPartitions adds a lease and an empty log for each of the partitions 1 to count that has no lease.
func createPartitions(ctx context.Context, tx pgx.Tx, count int32) error {
	_, err := tx.Exec(ctx, `
		WITH added AS (INSERT INTO tutti.lease SELECT generate_series(1, $1) ON CONFLICT DO NOTHING RETURNING partition)
		INSERT INTO tutti.log SELECT partition, 0, 0, 0, '' FROM added`, count)
	return err
}

// register adds a node. It first removes the nodes that cannot be members any more, so that their leases need not
// expire: those of an earlier incarnation, and the process that listened on the same address before.
func register(ctx context.Context, tx pgx.Tx, self database.Node, lease time.Duration) error {
	batch := &pgx.Batch{}
	batch.Queue(`DELETE FROM tutti.node
		WHERE incarnation <> tutti.incarnation() OR host = $1 AND (address = $2 OR api = $3 AND api <> '')`,
		self.Host, self.Address, self.API)
	batch.Queue("SELECT host, address FROM tutti.node WHERE host <> $1 AND expires_at > clock_timestamp()", self.Host).
		Query(func(rows pgx.Rows) error {
			var other database.Node
			_, err := pgx.ForEachRow(rows, []any{&other.Host, &other.Address},
				func() error { return checkReachable(self, other) })
			return err
		})
	batch.Queue("SELECT host, version FROM tutti.node WHERE level < $1 AND expires_at > clock_timestamp()",
		oldestPeerLevel).Query(func(rows pgx.Rows) error {
		var host, version string
		_, err := pgx.ForEachRow(rows, []any{&host, &version}, func() error {
			return fmt.Errorf("its node on %s runs Tutti %s, which cannot run beside this version: "+
				"stop all nodes of that version, and then start this one", host, version)
		})
		return err
	})
	batch.Queue(`INSERT INTO tutti.node (id, number, host, address, api, version, level, incarnation, expires_at)
		SELECT $1, min(n), $2, $3, $4, $5, $6, tutti.incarnation(), clock_timestamp() + $7
		FROM generate_series(0, (SELECT count(*) FROM tutti.node)) n WHERE n NOT IN (SELECT number FROM tutti.node)`,
		self.ID, self.Host, self.Address, self.API, self.Version, featureLevel, lease)
	batch.Queue(unpinAll)
	batch.Queue(raiseLevel)
	return tx.SendBatch(ctx, batch).Close()
}

// checkReachable returns an error if one of two nodes on different machines has a loopback address.
func checkReachable(self, other database.Node) error {
	for _, node := range []database.Node{self, other} {
		if address, err := netip.ParseAddrPort(node.Address); err == nil && address.Addr().IsLoopback() {
			return fmt.Errorf("it has nodes on %s and %s, but the node on %s listens on %s: "+
				"set --peer-listen to an address that the other machines can reach",
				self.Host, other.Host, node.Host, node.Address)
		}
	}
	return nil
}
