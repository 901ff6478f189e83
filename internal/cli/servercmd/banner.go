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
	"github.com/tutti-io/tutti/internal/gateway/docsite"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// printBanner logs that the server is ready and, unless logs are JSON, prints its addresses.
func (s *server) printBanner(out io.Writer, elapsed time.Duration) {
	s.setupMu.Lock()
	defer s.setupMu.Unlock()
	api := s.url() + s.cfg.ContextPath
	remoteFlag := s.remoteAccessFlag()
	log := slog.Default()
	if s.grpcListener != nil {
		log = log.With("grpc", s.grpcListener.Addr().String())
	}
	if s.managementListener != nil {
		log = log.With("management", management.URL(s.managementListener.Addr()))
	}
	if s.database != nil {
		log = log.With("database", s.database.String())
	}
	log.Info("Ready.", "api", api, "data", s.cfg.Data, "partitions", s.cluster.PartitionCount(), "took",
		elapsed.Round(time.Millisecond))
	if remoteFlag != "" && !s.authEnabled {
		slog.Warn("Authentication is off and the server is reachable from other machines. "+
			"Use --auth on, a private network or an authenticating proxy.", "setting", remoteFlag)
	}
	warnings := s.maintenanceWarnings()
	for _, warning := range warnings {
		slog.Warn(warning)
	}
	if s.cfg.LogFormat != "text" {
		if s.setupHint != "" {
			s.logSetupKeyFile()
		}
		return // keep the output machine-readable
	}
	rows := [][2]string{
		{"console", api},
		{"data", describeDataDir(s.cfg.Data)},
		{"API", api + "/v2"},
		{"OpenAPI spec", api + "/v2/openapi.json"},
		{"docs", api + strings.TrimSuffix(docsite.Path, "/")},
	}
	if s.database != nil {
		rows[1][1] = "PostgreSQL at " + s.database.String() + ", cached in " + s.cfg.Data
	}
	if s.connectors != nil {
		rows = append(rows, [2]string{"webhooks", s.webhookURL()})
	}
	if s.grpcListener != nil {
		rows = append(rows, [2]string{"gRPC", strings.TrimPrefix(management.URL(s.grpcListener.Addr()), "http://")})
	}
	if s.managementListener != nil {
		management := management.URL(s.managementListener.Addr())
		rows = append(rows,
			[2]string{"health", management + "/actuator/health"},
			[2]string{"metrics", management + "/actuator/prometheus"})
	}
	rows = append(rows, [2]string{"auth", s.describeAuth(remoteFlag)})
	if s.cfg.MultiTenancy {
		rows = append(rows, [2]string{"tenants", "multi-tenancy enabled"})
	}
	if s.setupHint != "" {
		rows = append(rows, [2]string{"setup", s.setupHint})
	}
	for _, warning := range warnings {
		rows = append(rows, [2]string{"WARNING", warning})
	}
	var banner strings.Builder
	fmt.Fprintf(&banner, "\n  Tutti %s, ready in %.2f s\n\n", s.build.Version, elapsed.Seconds())
	for _, row := range rows {
		fmt.Fprintf(&banner, "  %-12s %s\n", row[0], row[1])
	}
	loginHint := ""
	if s.authEnabled {
		loginHint = fmt.Sprintf(" (see %q for credentials)", "tutti help environment")
	}
	fmt.Fprintf(&banner, "\n  Try it from another terminal%s:\n\n      %s demo --address %s\n\n",
		loginHint, executableName(), api)
	_, _ = io.WriteString(out, banner.String())
}

func (s *server) logSetupKeyFile() {
	slog.Warn("No administrator exists. Create one at /setup?key=KEY with the key from this file.", "file", s.keyFile)
}

// maintenanceWarnings describes settings and states that a production server should not have.
func (s *server) maintenanceWarnings() (warnings []string) {
	if s.cfg.TestEndpoints && s.managementListener != nil &&
		(s.cfg.Data != config.InMemory || s.managementGuard() != nil) {
		warnings = append(warnings, "--test-endpoints is on: any caller of the management address can delete all data.")
	}
	if usernames := s.usersWithShortPasswords(); len(usernames) > 0 {
		warnings = append(warnings, fmt.Sprintf("The configured password of %s has fewer than %d characters: change it.",
			strings.Join(usernames, ", "), s.minPasswordLength()))
	}
	if s.cluster.Maintenance().State().Recovering {
		warnings = append(warnings, "The mode is RECOVERING: commands are rejected until it is changed to PROCESSING.")
	}
	return warnings
}

// describeAuth returns the authentication line of the startup banner. remoteFlag is the result of remoteAccessFlag.
func (s *server) describeAuth(remoteFlag string) string {
	reason := ""
	if s.cfg.Auth == config.Auto {
		reason = " (" + remoteFlag + " implies remote callers)"
	}
	switch {
	case s.authEnabled && s.cfg.DisableAuthorizations:
		return "on, without authorization checks" + reason
	case s.authEnabled:
		return "on, with authorization checks" + reason
	case remoteFlag != "":
		return "OFF AND REACHABLE FROM OTHER MACHINES: use --auth on or a private network"
	}
	return "off (listening on loopback only)"
}

func describeDataDir(data string) string {
	if data == config.InMemory {
		return "in memory (lost on exit)"
	}
	if full, err := filepath.Abs(data); err == nil {
		return full
	}
	return data
}

// executableName returns the name this program was invoked by, for commands that the user can paste.
func executableName() string {
	name := os.Args[0]
	if strings.ContainsAny(name, " \t'\"$") {
		return "tutti"
	}
	return name
}
