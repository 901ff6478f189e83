package servercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/spf13/cobra"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/cluster/transport"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/postgres"
)

// openDatabase returns the options of a node with a database, or nil for a single node. ctx cancels the first join.
func (s *server) openDatabase(
	ctx context.Context, metrics prometheus.Registerer,
) (_ *tutti.DatabaseOptions, err error) {
	if s.cfg.Database == "" {
		return nil, nil
	}
	s.database, err = postgres.Open(
		postgres.Options{URL: s.cfg.Database, SkipMigration: !s.cfg.Migrate, Logger: slog.Default()})
	if err != nil {
		return nil, err
	}
	metrics.MustRegister(s.database)
	return &tutti.DatabaseOptions{
		DatabaseOptions: cluster.DatabaseOptions{
			Database: s.database, Listen: s.listenForPeers, Lease: s.cfg.Lease, SnapshotBytes: int64(s.cfg.SnapshotBytes),
			Context: ctx,
		},
		OnJoinError: func(err error) { s.joinErr.Store(&err) },
	}, nil
}

func (s *server) closeDatabase() {
	if s.database != nil {
		s.database.Close()
	}
}

// listenForPeers opens the endpoint for other nodes. By default it is on the same interfaces as the API.
func (s *server) listenForPeers() (cluster.Transport, error) {
	host, _, _ := net.SplitHostPort(s.apiListener.Addr().String())
	port := "0"
	if management.IsExposed(s.apiListener.Addr()) {
		port = config.DefaultPeerPort
	}
	listener, err := management.Listen(cmp.Or(s.cfg.PeerListen, net.JoinHostPort(host, port)), "peer-listen")
	if err != nil {
		return nil, err
	}
	address := s.cfg.PeerAdvertise
	if address == "" {
		if address, err = reachableAddress(listener.Addr().(*net.TCPAddr)); err != nil {
			return nil, errors.Join(err, listener.Close())
		}
	}
	return transport.New(listener, address), nil
}

// reachableAddress replaces a wildcard host with the machine's first address that is not on loopback.
func reachableAddress(bound *net.TCPAddr) (string, error) {
	if !bound.IP.IsUnspecified() {
		return bound.String(), nil
	}
	addresses, err := net.InterfaceAddrs()
	if err != nil {
		return "", fmt.Errorf("cannot determine this machine's address: set --peer-advertise: %w", err)
	}
	host := "127.0.0.1"
	for _, address := range addresses {
		if network, ok := address.(*net.IPNet); ok && network.IP.IsGlobalUnicast() {
			host = network.IP.String()
			break
		}
	}
	return net.JoinHostPort(host, strconv.Itoa(bound.Port)), nil
}

func databaseCommand() *cobra.Command {
	var shouldPrint bool
	migrate := &cobra.Command{
		Use:   "migrate",
		Short: "Create or upgrade the database schema",
		Long: `Create or upgrade Tutti's schema in a PostgreSQL database, in one transaction. Then build
missing and invalid indexes without blocking writes. A server does this at startup unless it
runs with --migrate=false.`,
		Example: `  tutti database migrate --database postgres://tutti@db/tutti
  tutti database migrate --print > schema.sql`,
		Args: cobra.NoArgs,
		RunE: func(c *cobra.Command, _ []string) error {
			if shouldPrint {
				_, err := fmt.Fprintln(c.OutOrStdout(), postgres.MigrationScript())
				return err
			}
			return migrateDatabase(c)
		},
	}
	migrate.Flags().String("database", "", "URL of the database; default: TUTTI_DATABASE or the configuration file")
	migrate.Flags().String("config", "", "YAML configuration file")
	migrate.Flags().BoolVar(&shouldPrint, "print", false, "print the SQL script instead of running it")
	c := &cobra.Command{Use: "database", Short: "Manage the PostgreSQL database of a cluster", Args: cobra.NoArgs}
	c.AddCommand(migrate)
	return c
}

func migrateDatabase(c *cobra.Command) error {
	cfg, _, err := config.Load(configSources(c))
	if err != nil {
		return err
	}
	if cfg.Database == "" {
		return errors.New("no database is configured: set --database or TUTTI_DATABASE")
	}
	log := slog.New(slog.NewTextHandler(c.ErrOrStderr(), nil))
	db, err := postgres.Open(postgres.Options{URL: cfg.Database, Logger: log})
	if err != nil {
		return err
	}
	defer db.Close()
	previous, err := db.Migrate(c.Context())
	switch {
	case err != nil:
	case previous >= postgres.SchemaVersion:
		_, err = fmt.Fprintf(c.OutOrStdout(), "The schema of %s already has version %d.\n", db, previous)
	default:
		_, err = fmt.Fprintf(c.OutOrStdout(), "The schema of %s now has version %d.\n", db, postgres.SchemaVersion)
	}
	return err
}
