package profile_test

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cli/profile"
)

func TestProfilesFileIsPrivate(t *testing.T) {
	path := filepath.Join(t.TempDir(), "new", "profiles.json")
	store, err := profile.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := store.Put("live", profile.Profile{
		Address:  "https://live.example.com",
		Username: "ada",
		Secret:   "s3cret",
	}); err != nil {
		t.Fatal(err)
	}
	if store, err = profile.Open(path); err != nil || store.Current != "live" {
		t.Fatalf("%v, %v, want the first profile to be the current one", store, err)
	}
	p, err := store.Get("live")
	if err != nil || p.Secret != "s3cret" {
		t.Errorf("%v, %v", p, err)
	}
	if text := fmt.Sprintf("%v %+v %#v %s %q", p, p, p, p.Secret, p.Secret); strings.Contains(text, "s3cret") {
		t.Errorf("the password is in %s", text)
	}
	if runtime.GOOS == "windows" {
		return
	}
	if info, err := os.Stat(path); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v, want mode 0600", info.Mode(), err)
	}
	if err := os.Chmod(path, 0o640); err != nil {
		t.Fatal(err)
	}
	if _, err := profile.Open(path); err == nil || !strings.Contains(err.Error(), "chmod 600") {
		t.Errorf("%v, want an error for a group-readable file", err)
	}
}

func TestOpenRejectsInvalidFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "profiles.json")
	if err := os.WriteFile(path, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := profile.Open(path); err == nil || !strings.Contains(err.Error(), path) {
		t.Errorf("%v, want an error that names the file", err)
	}
}

func TestProfileHidesEnvironmentCredentials(t *testing.T) {
	outer := map[string]string{
		"CAMUNDA_BASIC_AUTH_PASSWORD": "other",
		"ZEEBE_CLIENT_SECRET":         "other",
		"CAMUNDA_MTLS_CA_PATH":        "/ca.pem",
	}
	lookup := func(name string) (string, bool) { value, ok := outer[name]; return value, ok }

	open, err := profile.Profile{Address: "http://a"}.Environment(t.Context(), lookup)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"CAMUNDA_REST_ADDRESS":        "http://a",
		"CAMUNDA_BASIC_AUTH_PASSWORD": "",
		"ZEEBE_CLIENT_SECRET":         "",
		"CAMUNDA_MTLS_CA_PATH":        "/ca.pem",
	} {
		if got, _ := open(name); got != want {
			t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
	if runtime.GOOS == "windows" {
		return
	}
	closed, err := profile.Profile{
		Address:       "http://a",
		Username:      "ada",
		SecretCommand: "echo from the vault; echo more",
	}.Environment(t.Context(), lookup)
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := closed("CAMUNDA_BASIC_AUTH_PASSWORD"); got != "from the vault" {
		t.Errorf("the password is %q, want the first line of the command", got)
	}
	if _, err := (profile.Profile{SecretCommand: "true"}).Environment(t.Context(), lookup); err == nil {
		t.Error("a command that prints nothing gave a password")
	}
}
