package partition

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/audit"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
)

// ErrPaused is the rejection of commands by a paused partition.
var ErrPaused = &engine.Rejection{Code: engine.Unavailable, Message: "The cluster is in the mode RECOVERING; the " +
	"command was not executed. Send it again when the mode is PROCESSING."}

// SetPaused pauses or resumes the partition and waits until that is in effect. A paused partition rejects commands,
// fires no timers and runs no queued steps.
func (p *Partition) SetPaused(paused bool) {
	p.pauseRequested.Store(paused)
	done := make(chan struct{})
	// An error means that the partition has stopped, so it executes nothing in either case.
	if p.Send(&engine.Tick{}, func(any, error) { close(done) }) == nil {
		<-done
	}
}

// runsWhilePaused reports whether a paused partition executes r. Logins and the start of the server must work, and
// they depend on inter-partition messages.
func (r *request) runsWhilePaused() bool {
	switch r.cmd.(type) {
	case *engine.Tick:
		return false
	case *globaltables.OpenSession, *globaltables.LogOut, *globaltables.SeedIdentity, *globaltables.CreateAdmin,
		*globaltables.ConfigureListeners, *audit.RecordDenial, *audit.RecordLogin:
		return true
	case *globaltables.DisableUser, *globaltables.RevokeAPIToken, *globaltables.EndSession, *globaltables.EndUserSessions:
		return true // an operator may have paused the cluster because of a stolen credential
	}
	return r.priority == Internal
}
