// Package profile stores named connection profiles: a cluster address with credentials.
//
// Profiles are saved in profiles.json in the user configuration directory. Open rejects a file that other users can
// access. A secret is either stored in the file or read from a command, such as a password manager, on each use.
//
// A profile hides all environment variables that set an address or credentials, so that credentials never go to the
// wrong cluster. Variables for timeouts, certificates and logging still apply.
package profile

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// Profile holds the address of a cluster and the credentials for it.
type Profile struct {
	Address       string `json:"address"`
	Tenant        string `json:"tenant,omitempty"`
	Username      string `json:"username,omitempty"`
	ClientID      string `json:"clientId,omitempty"`
	TokenURL      string `json:"tokenUrl,omitempty"`
	Audience      string `json:"audience,omitempty"`
	Scope         string `json:"scope,omitempty"`
	Secret        Secret `json:"secret,omitempty"`        // password or client secret
	SecretCommand string `json:"secretCommand,omitempty"` // shell command that prints the secret
}

// Secret is a string that is redacted when formatted.
type Secret string

// Format implements fmt.Formatter by writing a placeholder.
func (Secret) Format(f fmt.State, _ rune) { _, _ = f.Write([]byte("(secret)")) }

// Principal returns the username or client ID.
func (p Profile) Principal() string { return cmp.Or(p.Username, p.ClientID) }

// Store is the profiles file. Its methods save each change immediately.
type Store struct {
	path string

	Current  string             `json:"current,omitempty"` // name of the default profile
	Profiles map[string]Profile `json:"profiles"`
}

// Open reads the profiles file at path, or at the default location if path is empty. A missing file is an empty store.
func Open(path string) (*Store, error) {
	if path == "" {
		configDir, err := os.UserConfigDir()
		if err != nil {
			return &Store{}, nil // no home directory
		}
		path = filepath.Join(configDir, "tutti", "profiles.json")
	}
	s := &Store{path: path}
	info, err := os.Stat(s.path)
	if errors.Is(err, fs.ErrNotExist) {
		return s, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading the profiles: %w", err)
	}
	if runtime.GOOS != "windows" && info.Mode().Perm()&0o077 != 0 {
		return nil, fmt.Errorf("%s is accessible to other users (mode %04o): fix it with chmod 600",
			s.path, info.Mode().Perm())
	}
	text, err := os.ReadFile(s.path)
	if err != nil {
		return nil, fmt.Errorf("reading the profiles: %w", err)
	}
	if err := json.Unmarshal(text, s); err != nil {
		return nil, fmt.Errorf("invalid profiles file %s (%w): fix it, or delete it and add the profiles again", s.path, err)
	}
	return s, nil
}

// Names returns the sorted profile names.
func (s *Store) Names() []string { return slices.Sorted(maps.Keys(s.Profiles)) }

// Get returns the named profile, or an error that lists the available names.
func (s *Store) Get(name string) (Profile, error) {
	p, ok := s.Profiles[name]
	switch {
	case ok:
		return p, nil
	case len(s.Profiles) == 0:
		return p, fmt.Errorf(`profile %q not found: create it with "tutti profile add"`, name)
	}
	return p, fmt.Errorf("profile %q not found; available profiles: %s", name, strings.Join(s.Names(), ", "))
}

// Put adds or replaces a profile, and makes it current if no profile is.
func (s *Store) Put(name string, p Profile) error {
	if s.Profiles == nil {
		s.Profiles = map[string]Profile{}
	}
	s.Profiles[name] = p
	s.Current = cmp.Or(s.Current, name)
	return s.save()
}

// Use sets the current profile. An empty name unsets it.
func (s *Store) Use(name string) error {
	if name != "" {
		if _, err := s.Get(name); err != nil {
			return err
		}
	}
	s.Current = name
	return s.save()
}

// Remove deletes a profile.
func (s *Store) Remove(name string) error {
	if _, err := s.Get(name); err != nil {
		return err
	}
	delete(s.Profiles, name)
	if s.Current == name {
		s.Current = ""
	}
	return s.save()
}

// save replaces the file atomically.
func (s *Store) save() error {
	if s.path == "" {
		return errors.New("no user configuration directory: set HOME, or set TUTTI_PROFILES to a file path")
	}
	text, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(s.path), 0o700); err != nil {
		return fmt.Errorf("saving the profiles: %w", err)
	}
	f, err := os.CreateTemp(filepath.Dir(s.path), "profiles-*") // mode 0600
	if err != nil {
		return fmt.Errorf("saving the profiles: %w", err)
	}
	_, err = f.Write(append(text, '\n'))
	if err = errors.Join(err, f.Close()); err == nil {
		err = os.Rename(f.Name(), s.path)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("saving the profiles: %w", err), os.Remove(f.Name()))
	}
	return nil
}

// secretCommandTimeout leaves time for the user to unlock a password manager.
const secretCommandTimeout = 2 * time.Minute

// resolveSecret returns the stored secret or the first line that SecretCommand prints.
func (p Profile) resolveSecret(ctx context.Context) (string, error) {
	if p.SecretCommand == "" {
		return string(p.Secret), nil
	}
	ctx, cancel := context.WithTimeout(ctx, secretCommandTimeout)
	defer cancel()
	shell := []string{"sh", "-c"}
	if runtime.GOOS == "windows" {
		shell = []string{"cmd", "/c"}
	}
	var out bytes.Buffer
	command := exec.CommandContext(ctx, shell[0], append(shell[1:], p.SecretCommand)...)
	command.Stdin, command.Stdout, command.Stderr = os.Stdin, &out, os.Stderr
	if err := command.Run(); err != nil {
		return "", fmt.Errorf("secret command %q failed: %w", p.SecretCommand, err)
	}
	first, _, _ := strings.Cut(out.String(), "\n")
	if first = strings.TrimRight(first, "\r"); first == "" {
		return "", fmt.Errorf("secret command %q printed nothing", p.SecretCommand)
	}
	return first, nil
}

// Environment wraps an environment lookup so that the address, credentials and tenant come only from the profile.
func (p Profile) Environment(
	ctx context.Context, outer func(string) (string, bool),
) (func(string) (string, bool), error) {
	secret, err := p.resolveSecret(ctx)
	if err != nil {
		return nil, err
	}
	overrides := map[string]string{"CAMUNDA_REST_ADDRESS": p.Address, "CAMUNDA_DEFAULT_TENANT_ID": p.Tenant}
	if p.ClientID != "" {
		maps.Copy(overrides, map[string]string{
			"CAMUNDA_CLIENT_ID":      p.ClientID,
			"CAMUNDA_CLIENT_SECRET":  secret,
			"CAMUNDA_OAUTH_URL":      p.TokenURL,
			"CAMUNDA_TOKEN_AUDIENCE": p.Audience,
			"CAMUNDA_OAUTH_SCOPE":    p.Scope,
		})
	} else if p.Username != "" {
		maps.Copy(overrides, map[string]string{
			"CAMUNDA_BASIC_AUTH_USERNAME": p.Username,
			"CAMUNDA_BASIC_AUTH_PASSWORD": secret,
		})
	}
	return func(name string) (string, bool) {
		if value, ok := overrides[name]; ok {
			return value, true
		}
		if !isConnectionVariable(name) {
			return outer(name)
		}
		return "", false
	}, nil
}

// isConnectionVariable reports whether an environment variable sets an address, credentials or a tenant.
func isConnectionVariable(variable string) bool {
	for _, prefix := range []string{"ZEEBE_", "CAMUNDA_REST_", "CAMUNDA_AUTH_", "CAMUNDA_BASIC_", "CAMUNDA_CLIENT_",
		"CAMUNDA_TOKEN_", "CAMUNDA_OAUTH_URL", "CAMUNDA_OAUTH_SCOPE",
		"CAMUNDA_DEFAULT_TENANT", "CAMUNDA_TENANT"} {
		if strings.HasPrefix(variable, prefix) {
			return true
		}
	}
	return false
}
