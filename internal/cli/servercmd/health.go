package servercmd

import (
	"sync"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/internal/gateway/management"
)

// A phase is where a server is between its start and its end. Probes ask from other goroutines.
type phase struct {
	mu      sync.Mutex
	now     step
	cluster *tutti.Cluster
}

type step int

const (
	starting step = iota
	serving
	stopping
)

func (p *phase) set(to step, cluster *tutti.Cluster) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.now, p.cluster = to, cluster
}

func (p *phase) get() (step, *tutti.Cluster) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.now, p.cluster
}

// health is what probes are told. A cluster that is starting or stopping is alive and takes no requests.
func (s *server) health() management.Report {
	now, cluster := s.phase.get()
	if now != serving {
		return management.Report{Started: now == stopping, Live: true}
	}
	health := cluster.Health()
	report := management.Report{Started: true, Ready: health.Ready, Live: health.Live, Components: map[string]management.Component{}}
	for name, problem := range health.Components {
		component := management.Component{Status: management.Up}
		if problem != "" {
			component = management.Component{Status: management.Down, Details: map[string]any{"problem": problem}}
		}
		report.Components[name] = component
	}
	return report
}
