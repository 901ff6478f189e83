// Package management serves the operator endpoints under /actuator: health, metrics, build information, log levels,
// backups, cluster membership and, optionally, profiles. The paths match Camunda 8, so existing probes and dashboards
// work.
//
// Probes take no lock that commands wait for. Metric labels come from fixed sets (route patterns, methods, status
// codes), so callers cannot grow the registry.
//
// Health and metrics need no credentials. Sources.Guard protects all other endpoints.
package management
