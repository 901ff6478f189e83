package config

import (
	"strings"
	"testing"
)

func TestDatabaseSettings(t *testing.T) {
	const url = "postgres://tutti:secret@db/tutti"
	c, warnings, err := load(t, "", []string{"TUTTI_DATABASE=" + url}, map[string]string{"peer-listen": "10.0.0.3:7000"})
	if err != nil || len(warnings) > 0 || c.Database != url || c.PeerListen != "10.0.0.3:7000" {
		t.Errorf("got %q and %q with %v, %v", c.Database, c.PeerListen, warnings, err)
	}
	for want, flags := range map[string]map[string]string{
		"host:port":       {"database": url, "peer-listen": "7000"},
		"from 1s to 1m":   {"database": url, "lease": "10ms"},
		"need --database": {"peer-listen": ":7000"},
	} {
		if _, _, err := load(t, "", nil, flags); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: got %v, want an error with %q", flags, err, want)
		}
	}
}
