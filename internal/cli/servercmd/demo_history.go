package servercmd

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/cli/demo/history"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/local"
)

// serveHistory seeds a new in-memory server and runs it until ctx is done. It reads neither the configuration file nor
// the environment, so it cannot affect existing data.
func (f *demoFlags) serveHistory(ctx context.Context, out io.Writer) (err error) {
	startedAt := time.Now()
	cfg := historyConfig(config.InMemory, f.listen)
	if f.login {
		cfg.Auth = config.On
	}
	log, level := newLogger(out, os.Stderr, cfg)
	slog.SetDefault(log)
	level.Set(slog.LevelError) // the seeded incidents and clock changes are intended
	s, err := startServer(ctx, f.build, cfg, level)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.stop()) }()
	_, _ = fmt.Fprintln(out, "Creating 30 days of history in memory…")
	password := cmp.Or(f.password, rand.Text())
	if err := s.seedHistory(ctx, password); err != nil {
		return err
	}
	level.Set(slog.LevelInfo)
	s.printBanner(out, time.Since(startedAt))
	if s.authEnabled {
		_, _ = fmt.Fprintf(out, "  Log in with the password %s as:\n\n", password)
		for _, u := range history.Users {
			_, _ = fmt.Fprintf(out, "      %-10s role %s\n", u.Username, u.Role)
		}
	}
	select {
	case <-ctx.Done():
		return nil
	case err := <-s.failed:
		return err
	}
}

// writeHistory seeds a new data directory, which it removes after a failure.
func (f *demoFlags) writeHistory(ctx context.Context, out io.Writer) error {
	dir, err := filepath.Abs(f.output) // otherwise "memory" would select in-memory storage
	if err == nil {
		err = os.Mkdir(dir, 0o700)
	}
	if err != nil {
		return fmt.Errorf("--output must be a new directory: %w", err)
	}
	_, _ = fmt.Fprintf(out, "Creating 30 days of history in %s…\n", f.output)
	slog.SetDefault(slog.New(slog.DiscardHandler))
	cfg, password := historyConfig(dir, "127.0.0.1:0"), cmp.Or(f.password, rand.Text())
	cfg.Auth = config.On // so that the audit log names the users
	s, err := startServer(ctx, f.build, cfg, new(slog.LevelVar))
	if err == nil {
		err = errors.Join(s.seedHistory(ctx, password), s.stop())
	}
	if err != nil {
		return errors.Join(err, os.RemoveAll(dir))
	}
	_, err = fmt.Fprintf(out, "All users have the password %s.\n", password)
	return err
}

func historyConfig(data, listen string) config.Config {
	cfg := config.Default()
	cfg.Data, cfg.Listen, cfg.Management, cfg.GRPC, cfg.HistoryRetention = data, listen, config.Off, config.Off, 0
	return cfg
}

// seedHistory seeds the server through in-process API clients.
func (s *server) seedHistory(ctx context.Context, password string) error {
	connect := func(handler http.Handler, auth client.Authenticator) (*client.Client, error) {
		return client.New(client.WithoutEnvironment(), client.WithAuth(auth), client.WithLogger(slog.Default()),
			client.WithHTTPClient(&http.Client{Transport: local.Transport{Handler: handler}}))
	}
	cluster, err := connect(s.cluster.InternalHandler("demo", "admin"), client.NoAuth())
	if err != nil {
		return err
	}
	defer cluster.Close()
	s.setupMu.Lock()
	s.setupHint = "" // the history includes an administrator
	s.setupMu.Unlock()
	return history.Seed(ctx, history.Options{
		Cluster: cluster, Password: password, End: time.Now(),
		WaitIdle: func(ctx context.Context) error {
			_, err := s.cluster.WaitIdle(ctx)
			return err
		},
		LogIn: func(username string) (*client.Client, error) {
			return connect(s.cluster.Handler(), client.BasicAuth(username, password))
		},
	})
}
