package servercmd

import (
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/tutti-io/tutti/internal/config"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/gateway/docsite"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// announce tells that the server is ready: one screen for a person, one line for a machine.
func (s *server) announce(out io.Writer, took time.Duration) {
	api := s.url()
	exposed := s.exposed()
	slog.Info("Ready.", "api", api, "data", s.cfg.Data, "partitions", s.cfg.Partitions, "took", took.Round(time.Millisecond))
	if exposed && !s.protected {
		slog.Warn("The API listens beyond this machine and nothing protects it: whoever reaches it may read and change everything. "+
			"Keep it in a closed network or put a proxy that authenticates in front.", "listen", s.apiAt.Addr().String())
	}
	if s.manageAt != nil && management.Exposed(s.manageAt.Addr()) {
		slog.Warn("The management address can be reached from other machines and nothing protects it.", "management", s.manageAt.Addr().String())
	}
	if s.cfg.LogFormat == "json" {
		if s.firstLogin != "" {
			slog.Warn("Nobody may administer this cluster yet: make the first administrator at /setup?key=KEY, with the key in the file.", "file", s.keyFile)
		}
		return // the reader is a machine
	}
	rows := [][2]string{
		{"console", api},
		{"data", dataLine(s.cfg.Data)},
		{"API", api + "/v2"},
		{"contract", api + "/v2/openapi.json"},
		{"docs", api + strings.TrimSuffix(docsite.Path, "/")},
	}
	if s.connectors != nil {
		rows = append(rows, [2]string{"webhooks", api + connector.Path})
	}
	if s.grpcAt != nil {
		rows = append(rows, [2]string{"gRPC", strings.TrimPrefix(management.URL(s.grpcAt.Addr()), "http://")})
	}
	if s.manageAt != nil {
		management := management.URL(s.manageAt.Addr())
		rows = append(rows,
			[2]string{"health", management + "/actuator/health"},
			[2]string{"metrics", management + "/actuator/prometheus"})
	}
	rows = append(rows, [2]string{"protection", s.protection(exposed)})
	if s.cfg.Tenants {
		rows = append(rows, [2]string{"tenants", "kept apart: callers meet only what belongs to theirs"})
	}
	if s.firstLogin != "" {
		rows = append(rows, [2]string{"first login", s.firstLogin})
	}
	var screen strings.Builder
	fmt.Fprintf(&screen, "\n  Tutti %s, ready in %.2f s\n\n", s.build.Version, took.Seconds())
	for _, row := range rows {
		fmt.Fprintf(&screen, "  %-12s %s\n", row[0], row[1])
	}
	who := ""
	if s.protected {
		who = fmt.Sprintf(" (%q says how to log in there)", "tutti help environment")
	}
	fmt.Fprintf(&screen, "\n  See it work, from another terminal%s:\n\n      %s demo --address %s\n\n", who, self(), api)
	_, _ = io.WriteString(out, screen.String())
}

func (s *server) protection(exposed bool) string {
	switch {
	case s.protected && s.cfg.Unrestricted:
		return "users log in, and may do everything"
	case s.protected:
		return "users log in, and may do what authorizations give them"
	case exposed:
		return "NONE, AND OTHER MACHINES REACH IT: keep it in a closed network"
	}
	return "none; only this machine reaches it (loopback)"
}

func dataLine(data string) string {
	if data == config.InMemory {
		return "in memory, gone when this ends"
	}
	if full, err := filepath.Abs(data); err == nil {
		return full
	}
	return data
}

// self is how this program was called, so that a line to paste works from the same folder.
func self() string {
	name := os.Args[0]
	if strings.ContainsAny(name, " \t'\"$") {
		return "tutti"
	}
	return name
}
