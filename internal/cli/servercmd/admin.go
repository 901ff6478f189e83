package servercmd

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/config"
)

// keyFile holds, in the data folder, the key of the link by which the first administrator is made.
const keyFile = "setup-key"

// introduce sees to it that the people, programs and permissions of the settings are known, and that somebody can administer the cluster: whom the
// settings name, or whoever has the link that is shown once. Without its key the first stranger to come could make themselves administrator.
func (s *server) introduce() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	entries, err := entriesOf(s.cfg.Initial, s.cluster.HasUser)
	if err != nil {
		return err
	}
	if err := s.cluster.Introduce(ctx, entries...); err != nil {
		return fmt.Errorf("the settings below camunda.security.initialization: %w", err)
	}
	username, password, given := strings.Cut(s.cfg.Admin, ":")
	switch {
	case s.cluster.HasAdmin():
		if s.cfg.Data != config.InMemory {
			_ = os.Remove(filepath.Join(s.cfg.Data, keyFile)) // it opens nothing any more
		}
		return nil
	case given && s.cfg.Authentication != "oidc":
		_, err := s.cluster.MakeAdmin(ctx, username, password)
		return err
	case username != "":
		return s.cluster.Introduce(ctx, &identity.Membership{Member: identity.Ref{Type: identity.IsUser, ID: username}, Body: identity.Ref{Type: identity.IsRole, ID: identity.Admin}})
	case !s.protected:
		return nil
	case s.cfg.Authentication == "oidc":
		s.firstLogin = "nobody may administer this cluster yet: set TUTTI_ADMIN to your username at the identity provider"
		return nil
	}
	return s.lock()
}

// lock makes the key without which nobody becomes the first administrator. A file keeps it, so that a restart does not change the link.
func (s *server) lock() error {
	key := rand.Text()
	if s.cfg.Data == config.InMemory {
		if s.cfg.LogFormat == "json" {
			return errors.New("a protected API whose data is in memory needs its first administrator: set TUTTI_ADMIN to username:password")
		}
	} else {
		file := filepath.Join(s.cfg.Data, keyFile)
		kept, err := os.ReadFile(file)
		switch {
		case err == nil && len(strings.TrimSpace(string(kept))) >= len(key):
			key = strings.TrimSpace(string(kept))
		case err != nil && !errors.Is(err, os.ErrNotExist):
			return fmt.Errorf("read the key for the first administrator: %w", err)
		default:
			if err := os.WriteFile(file, []byte(key+"\n"), 0o600); err != nil {
				return fmt.Errorf("keep the key for the first administrator: %w", err)
			}
		}
		s.keyFile = file
	}
	s.cluster.LockSetup(key)
	s.firstLogin = s.url() + "/setup?key=" + key + "  makes the first administrator, once"
	return nil
}
