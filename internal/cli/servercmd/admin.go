package servercmd

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/gateway/rest"
	"github.com/tutti-io/tutti/internal/service"
)

// setupKeyFile is the file in the data directory that holds the key for creating the first administrator.
const setupKeyFile = "setup-key"

// bootstrapIdentity creates the configured users, roles and authorizations. If there is still no administrator, it
// creates the one from --admin or, with authentication on, issues a setup key.
func (s *server) bootstrapIdentity() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	entries, err := identityEntries(s.cfg.InitialIdentity, s.cluster.HasUser)
	if err != nil {
		return err
	}
	if err := s.cluster.SeedIdentity(ctx, entries...); err != nil {
		return fmt.Errorf("camunda.security.initialization: %w", err)
	}
	username, password, hasPassword := strings.Cut(s.cfg.Admin, ":")
	switch {
	case s.cluster.HasAdmin():
		if s.cfg.Data != config.InMemory {
			_ = os.Remove(filepath.Join(s.cfg.Data, setupKeyFile)) // the key is no longer valid
		}
		return nil
	case hasPassword && s.cfg.AuthMethod != "oidc":
		_, err := s.cluster.CreateAdmin(ctx, username, password)
		return err
	case username != "":
		return s.cluster.SeedIdentity(ctx, &identity.Membership{
			Member:    identity.Ref{Type: identity.TypeUser, ID: username},
			Container: identity.Ref{Type: identity.TypeRole, ID: identity.Admin},
		})
	case !s.authEnabled:
		return nil
	case s.cfg.AuthMethod == "oidc":
		s.setupHint = "no administrator exists: set TUTTI_ADMIN to your username at the identity provider"
		return nil
	}
	return s.issueSetupKey()
}

// bootstrapWithRetry calls bootstrapIdentity, again and again while the database or a partition is unavailable.
func (s *server) bootstrapWithRetry(ctx context.Context) error {
	for {
		s.setupMu.Lock()
		err := s.bootstrapIdentity()
		s.setupMu.Unlock()
		if err == nil || s.database == nil || rest.StatusOf(err) < http.StatusServiceUnavailable {
			return err
		}
		s.joinErr.Store(&err)
		if !service.Sleep(ctx, time.Second) {
			return errors.Join(err, ctx.Err())
		}
	}
}

// issueSetupKey requires a random key for creating the first administrator, so that the first visitor cannot claim the
// cluster. The key is stored so that the setup link survives restarts.
func (s *server) issueSetupKey() error {
	key := cmp.Or(s.cluster.SharedSetupKey(), rand.Text())
	if s.cfg.Data == config.InMemory {
		if s.cfg.LogFormat != "text" {
			return errors.New(
				"an in-memory server with authentication needs an administrator: set TUTTI_ADMIN to username:password")
		}
		s.setupKey = cmp.Or(s.setupKey, key) // the link in the banner stays valid after a purge
		key = s.setupKey
	} else {
		file := filepath.Join(s.cfg.Data, setupKeyFile)
		stored, err := os.ReadFile(file)
		switch {
		case err == nil && s.database == nil && len(strings.TrimSpace(string(stored))) >= len(key):
			key = strings.TrimSpace(string(stored))
		case err != nil && !errors.Is(err, os.ErrNotExist):
			return fmt.Errorf("reading the setup key: %w", err)
		default:
			if err := os.WriteFile(file, []byte(key+"\n"), 0o600); err != nil {
				return fmt.Errorf("saving the setup key: %w", err)
			}
		}
		s.keyFile = file
	}
	s.cluster.SetSetupKey(key)
	s.setupHint = s.url() + s.cfg.ContextPath + "/setup?key=" + key +
		"  (one-time link to create the administrator)"
	return nil
}
