package config

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestSecretRules(t *testing.T) {
	for rules, want := range map[string]string{
		`{names: [A, B_*], tenants: [north], hosts: [a.test]}`: "[{[A B_*] [north] [a.test]} {[C] [] []}]",
		`{names: A, hosts: "*"}`:                               "[{[A] [] []} {[C] [] []}]",
		`{names: [A], host: a.test}`:                           `expected names, tenants or hosts, found "host"`,
		`{names: [A], hosts: []}`:                              "found an empty one",
		`{tenants: [north]}`:                                   "tutti.secrets.rules.0: expected names",
		`{names: ["*_KEY"]}`:                                   `found "*_KEY"`,
		`{names: [camunda.secrets.A]}`:                         `found "camunda.secrets.A"`,
		`{names: [c]}`:                                         "the rules 0 and 1 both have",
	} {
		file := filepath.Join(t.TempDir(), "tutti.yaml")
		if err := os.WriteFile(file, []byte("tutti.secrets.rules: ["+rules+"]"), 0o600); err != nil {
			t.Fatal(err)
		}
		c, _, err := Load(Sources{File: file, Environ: []string{"TUTTI_SECRETS_RULES_1_NAMES=C"}})
		if got := fmt.Sprint(c.Secrets.Rules, err); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", rules, got, want)
		}
	}
}
