package config

import (
	"fmt"
	"strings"
	"testing"
)

func TestKubernetesServiceVariablesAreNotSettings(t *testing.T) {
	_, warnings, err := Load(Sources{Environ: []string{
		"TUTTI_PORT=tcp://10.0.0.1:8080", "TUTTI_SERVICE_HOST=10.0.0.1", "TUTTI_SERVICE_PORT=8080",
		"TUTTI_SERVICE_PORT_HTTP=8080", "TUTTI_PORT_8080_TCP=tcp://10.0.0.1:8080", "TUTTI_PORT_8080_TCP_PORT=8080",
		"TUTTI_PORT_8080_TCP_ADDR=10.0.0.1", "SERVER_PORT=tcp://10.0.0.2:80", "TUTTI_WEB_PORT=9000",
	}})
	if err != nil || len(warnings) != 1 || !strings.Contains(fmt.Sprint(warnings), "TUTTI_WEB_PORT") {
		t.Errorf("got %v and the warnings %v, want one about TUTTI_WEB_PORT", err, warnings)
	}
}
