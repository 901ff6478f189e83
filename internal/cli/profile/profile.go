// Package profile keeps clusters under names, so that somebody who works with several says which one and not where it is and who they are
// there. They stand in one file, profiles.json in the person's own configuration folder, which nobody else may read: a file that others can is refused.
//
// A profile speaks for itself: with one chosen, the variables of the environment that name another cluster or another user are not looked at, so that no
// password goes to a place it is not for. Those that only say how to connect (time limits, certificates, logs) still count.
//
// A password or a client's secret lies in the file, or comes from a command such as a password manager's each time. Nothing here prints one.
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

// Profile is a cluster and who asks it.
type Profile struct {
	Address       string `json:"address"`
	Tenant        string `json:"tenant,omitempty"`
	Username      string `json:"username,omitempty"`
	ClientID      string `json:"clientId,omitempty"`
	TokenURL      string `json:"tokenUrl,omitempty"`
	Audience      string `json:"audience,omitempty"`
	Scope         string `json:"scope,omitempty"`
	Secret        Secret `json:"secret,omitempty"`        // the password, or the client's secret
	SecretCommand string `json:"secretCommand,omitempty"` // prints it instead
}

// Secret is a text that no format verb prints.
type Secret string

// Format keeps the text to itself.
func (Secret) Format(f fmt.State, _ rune) { _, _ = f.Write([]byte("(secret)")) }

// Who tells who asks, in a word.
func (p Profile) Who() string { return cmp.Or(p.Username, p.ClientID) }

// Store is the file with all profiles.
type Store struct {
	path string

	Current  string             `json:"current,omitempty"` // the one that is used where none is named
	Profiles map[string]Profile `json:"profiles"`
}

// Open reads a file; an empty path is the person's own. Where there is none yet, there are no profiles.
func Open(path string) (*Store, error) {
	if path == "" {
		own, err := os.UserConfigDir()
		if err != nil {
			return &Store{}, nil // somebody without a home has no profiles
		}
		path = filepath.Join(own, "tutti", "profiles.json")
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
		return nil, fmt.Errorf("expected that only you can read %s, found the mode %04o: chmod 600 mends it", s.path, info.Mode().Perm())
	}
	text, err := os.ReadFile(s.path)
	if err != nil {
		return nil, fmt.Errorf("reading the profiles: %w", err)
	}
	if err := json.Unmarshal(text, s); err != nil {
		return nil, fmt.Errorf("%s holds no profiles that can be read (%w): mend it, or remove it and add them anew", s.path, err)
	}
	return s, nil
}

// Names are those of all profiles, sorted.
func (s *Store) Names() []string { return slices.Sorted(maps.Keys(s.Profiles)) }

// Get finds a profile, or says which there are.
func (s *Store) Get(name string) (Profile, error) {
	p, ok := s.Profiles[name]
	switch {
	case ok:
		return p, nil
	case len(s.Profiles) == 0:
		return p, fmt.Errorf("there is no profile %q, and no other: \"tutti profile add\" makes one", name)
	}
	return p, fmt.Errorf("there is no profile %q: known are %s", name, strings.Join(s.Names(), ", "))
}

// Put adds a profile, or replaces the one of that name. The first is the one that is used.
func (s *Store) Put(name string, p Profile) error {
	if s.Profiles == nil {
		s.Profiles = map[string]Profile{}
	}
	s.Profiles[name] = p
	s.Current = cmp.Or(s.Current, name)
	return s.save()
}

// Use makes a profile the one that is used where none is named; with an empty name none is.
func (s *Store) Use(name string) error {
	if name != "" {
		if _, err := s.Get(name); err != nil {
			return err
		}
	}
	s.Current = name
	return s.save()
}

// Remove forgets a profile.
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

// save writes the file so that it is the old one or the new one, whatever happens.
func (s *Store) save() error {
	if s.path == "" {
		return errors.New("there is no folder for your configuration: set HOME, or TUTTI_PROFILES to a file")
	}
	text, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(s.path), 0o700); err != nil {
		return fmt.Errorf("keeping the profiles: %w", err)
	}
	f, err := os.CreateTemp(filepath.Dir(s.path), "profiles-*") // for its owner alone, as os.CreateTemp has it
	if err != nil {
		return fmt.Errorf("keeping the profiles: %w", err)
	}
	_, err = f.Write(append(text, '\n'))
	if err = errors.Join(err, f.Close()); err == nil {
		err = os.Rename(f.Name(), s.path)
	}
	if err != nil {
		return errors.Join(fmt.Errorf("keeping the profiles: %w", err), os.Remove(f.Name()))
	}
	return nil
}

// patience is how long a command may take to print a secret: somebody may have to unlock something.
const patience = 2 * time.Minute

// secret is the profile's secret, wherever it is kept.
func (p Profile) secret(ctx context.Context) (string, error) {
	if p.SecretCommand == "" {
		return string(p.Secret), nil
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	shell := []string{"sh", "-c"}
	if runtime.GOOS == "windows" {
		shell = []string{"cmd", "/c"}
	}
	var out bytes.Buffer
	command := exec.CommandContext(ctx, shell[0], append(shell[1:], p.SecretCommand)...)
	command.Stdin, command.Stdout, command.Stderr = os.Stdin, &out, os.Stderr
	if err := command.Run(); err != nil {
		return "", fmt.Errorf("the command for the password, %q, failed: %w", p.SecretCommand, err)
	}
	first, _, _ := strings.Cut(out.String(), "\n")
	if first = strings.TrimRight(first, "\r"); first == "" {
		return "", fmt.Errorf("the command for the password, %q, printed nothing", p.SecretCommand)
	}
	return first, nil
}

// Environment is the environment with the profile in the place of whatever else names a cluster or says who asks.
func (p Profile) Environment(ctx context.Context, outer func(string) (string, bool)) (func(string) (string, bool), error) {
	secret, err := p.secret(ctx)
	if err != nil {
		return nil, err
	}
	own := map[string]string{"CAMUNDA_REST_ADDRESS": p.Address, "CAMUNDA_DEFAULT_TENANT_ID": p.Tenant}
	if p.ClientID != "" {
		maps.Copy(own, map[string]string{"CAMUNDA_CLIENT_ID": p.ClientID, "CAMUNDA_CLIENT_SECRET": secret, "CAMUNDA_OAUTH_URL": p.TokenURL,
			"CAMUNDA_TOKEN_AUDIENCE": p.Audience, "CAMUNDA_OAUTH_SCOPE": p.Scope})
	} else if p.Username != "" {
		maps.Copy(own, map[string]string{"CAMUNDA_BASIC_AUTH_USERNAME": p.Username, "CAMUNDA_BASIC_AUTH_PASSWORD": secret})
	}
	return func(name string) (string, bool) {
		if value, ok := own[name]; ok {
			return value, true
		}
		if !Names(name) {
			return outer(name)
		}
		return "", false
	}, nil
}

// Names tells whether a variable names a cluster, or says who asks.
func Names(variable string) bool {
	for _, prefix := range []string{"ZEEBE_", "CAMUNDA_REST_", "CAMUNDA_AUTH_", "CAMUNDA_BASIC_", "CAMUNDA_CLIENT_", "CAMUNDA_TOKEN_", "CAMUNDA_OAUTH_URL", "CAMUNDA_OAUTH_SCOPE",
		"CAMUNDA_DEFAULT_TENANT", "CAMUNDA_TENANT"} {
		if strings.HasPrefix(variable, prefix) {
			return true
		}
	}
	return false
}
