package config

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestQuotas(t *testing.T) {
	environ := []string{"TUTTI_QUOTAS_CALLER_REQUEST_RATE=7", "TUTTI_QUOTAS_OVERRIDES_0_ACTIVE_INSTANCES=3"}
	for quotas, want := range map[string]string{
		`{tenant: {document-bytes: 2KB}, overrides: [{user: Ada.B, request-rate: off}]}`: "{{0 0 2048} {7 0 0} " +
			"map[] map[Ada.B:{-1 3 0}] map[]}",

		`{tenant: {request-rate: 0}}`:                                  `from 1 to 1000000000, or "off", found "0"`,
		`{tenant: {document-bytes: lots}}`:                             `expected a size of at least 1KB`,
		`{tenants: {request-rate: 1}}`:                                 "expected overrides, or tenant or caller",
		`{overrides: {north: {request-rate: 1}}}`:                      "expected a list",
		`{overrides: [{tenant: a, rate: 1}]}`:                          `found "rate"`,
		`{overrides: [{tenant: a, user: b}]}`:                          "overrides.0: expected exactly one of",
		`{overrides: [{tenant: a}, {tenant: b}]}`:                      "overrides.1: expected exactly one of",
		`{overrides: [{client: a}, {client: a, document-bytes: 1MB}]}`: `the client "a" already has an override`,
	} {
		file := filepath.Join(t.TempDir(), "tutti.yaml")
		if err := os.WriteFile(file, []byte("tutti.quotas: "+quotas), 0o600); err != nil {
			t.Fatal(err)
		}
		c, _, err := Load(Sources{File: file, Environ: environ})
		if got := fmt.Sprint(c.Quotas, err); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", quotas, got, want)
		}
	}
}
