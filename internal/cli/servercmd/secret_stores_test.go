package servercmd

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
)

func TestConnectorSecretsAreExposedOnlyBySetting(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "FILE"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		connectors, expose bool
		want               string
	}{{false, false, "[FILE] []"}, {true, false, "[FILE] [ENV]"}, {false, true, "[ENV FILE] []"}} {
		stores, err := openSecretStores(t.Context(), config.Config{
			Connectors: config.Connectors{Enabled: c.connectors, SecretPrefix: "SECRET_"},
			Secrets:    config.Secrets{Directory: dir, ExposeConnectorSecrets: c.expose},
		}, []string{"SECRET_ENV=1"})
		revealable, _ := stores.revealable.Names(t.Context())
		jobOnly, _ := stores.jobOnly.Names(t.Context())
		if got := fmt.Sprint(revealable, jobOnly); got != c.want || err != nil {
			t.Errorf("%+v: got %s, %v", c, got, err)
		}
	}
	_, err := openSecretStores(t.Context(), config.Config{Secrets: config.Secrets{Directory: dir + "x"}}, nil)
	if err == nil {
		t.Error("a missing directory was accepted")
	}
}
