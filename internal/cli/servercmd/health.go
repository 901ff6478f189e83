package servercmd

import (
	"sync"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// lifecycle publishes the server's state and cluster to the management handlers' goroutines.
type lifecycle struct {
	mu      sync.Mutex
	state   serverState
	cluster *tutti.Cluster
}

type serverState int

const (
	starting serverState = iota
	serving
	stopping
)

func (p *lifecycle) set(to serverState, cluster *tutti.Cluster) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.state, p.cluster = to, cluster
}

func (p *lifecycle) get() (serverState, *tutti.Cluster) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.state, p.cluster
}

// health returns the report for health probes. A starting or stopping server is live but not ready.
func (s *server) health() management.Report {
	state, cluster := s.lifecycle.get()
	health := tutti.Health{Live: true}
	if state == serving {
		health = cluster.Health()
	} else if err := s.joinErr.Load(); err != nil && state == starting {
		health.Components = map[string]string{"database": (*err).Error()}
	}
	report := management.Report{
		Started:    state != starting,
		Ready:      health.Ready,
		Live:       health.Live,
		Components: map[string]management.Component{},
	}
	for name, problem := range health.Components {
		component := management.Component{Status: management.Up}
		if problem != "" {
			component = management.Component{Status: management.Down, Details: map[string]any{"problem": problem}}
		}
		report.Components[name] = component
	}
	return report
}
