package servercmd

import (
	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/gateway/management"
	"github.com/tutti-io/tutti/internal/gateway/rest"
)

// clusterControl implements management.Control.
type clusterControl struct{ *tutti.Cluster }

func (s *server) control() (management.Control, error) {
	state, c := s.lifecycle.get()
	if state != serving {
		return nil, errNotServing
	}
	return clusterControl{c}, nil
}

func (c clusterControl) Purge(dryRun bool) (int64, error) { return c.Maintenance().Purge(dryRun) }

func (c clusterControl) SetExportingStatus(status string) error {
	return c.Maintenance().SetExportingStatus(status)
}

func (clusterControl) StatusOf(err error) int { return rest.StatusOf(err) }

// LastChange implements management.Cluster.
func (s *server) LastChange() management.Change {
	_, c := s.lifecycle.get()
	last := c.Maintenance().State().LastChange
	return management.Change{ID: last.ID, Status: "COMPLETED", StartedAt: last.StartedAt, CompletedAt: last.CompletedAt}
}

// onDataReplaced repeats, after a purge or restore, what the server does with its data at startup.
func (s *server) onDataReplaced() error {
	if state, _ := s.lifecycle.get(); state != serving { // a node can rejoin while it starts or stops
		return nil
	}
	if s.connectors != nil {
		s.connectors.ClearCaches()
	}
	s.setupMu.Lock()
	defer s.setupMu.Unlock()
	s.setupHint = ""
	err := s.bootstrapIdentity()
	if s.setupHint != "" && s.keyFile != "" {
		s.logSetupKeyFile()
	}
	return err
}
