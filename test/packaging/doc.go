// Package packaging tests that the server accepts the settings in the Helm chart, Compose file and systemd unit.
package packaging
