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
	cfg := config.Default()
	cfg.Data, cfg.Listen, cfg.Management, cfg.GRPC = config.InMemory, f.listen, config.Off, config.Off
	cfg.HistoryRetention = 0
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
