package config

import (
	"maps"
	"testing"
	"time"
)

func TestProcessRetention(t *testing.T) {
	c, _, err := load(t, "tutti:\n  history:\n    process-retention: [Order-A=2d, contract=off]\n", nil, nil)
	want := map[string]time.Duration{"Order-A": 48 * time.Hour, "contract": 0}
	if !maps.Equal(c.ProcessRetention, want) {
		t.Errorf("got %v, %v", c.ProcessRetention, err)
	}
	for _, invalid := range []string{"order", "=1d", "order=soon", "order=1d,order=2d"} {
		if _, _, err := load(t, "", nil, map[string]string{"process-retention": invalid}); err == nil {
			t.Errorf("%q was accepted", invalid)
		}
	}
}
