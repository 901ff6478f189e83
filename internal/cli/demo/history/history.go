// Package history seeds an empty cluster with 30 days of example data through the REST API.
//
// Each process is described once, in processes.go. The description yields both the BPMN model and the actions that run
// an instance. Seed plans all actions, sorts them by time and executes them one by one with the clock pinned. Apart
// from keys and the time at which the history ends, every run produces the same data.
package history

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"time"

	"github.com/tutti-io/tutti/client"
)

const (
	day = 24 * time.Hour
	// period is the age of the oldest data.
	period = 30 * day
	// secondReleaseAge is the age of the second process versions.
	secondReleaseAge = 12 * day
)

//go:embed resources
var resources embed.FS

// Options configures Seed.
type Options struct {
	Cluster  *client.Client                                // has all permissions
	LogIn    func(username string) (*client.Client, error) // returns a new client that authenticates with Password
	WaitIdle func(context.Context) error                   // blocks until the engine has no work in progress
	Password string                                        // of all users
	End      time.Time                                     // the present
}

type seeder struct {
	Options
	users map[string]*client.Client
	now   time.Time // the pinned cluster time
}

// Seed creates the users, models and instances, and then resets the clock. Because it moves the clock, it refuses a
// cluster that has process definitions.
func Seed(ctx context.Context, o Options) error {
	deployed, err := o.Cluster.SearchProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{Page: client.Limit(1)})
	if err != nil {
		return err
	}
	if len(deployed.Items) > 0 {
		return errors.New("the demo history requires an empty cluster, but processes are deployed")
	}
	s := &seeder{Options: o, users: map[string]*client.Client{}}
	for _, u := range Users {
		if s.users[u.Username], err = o.LogIn(u.Username); err != nil {
			return err
		}
		defer s.users[u.Username].Close()
	}
	for _, a := range s.planActions() {
		if at := o.End.Add(-a.age); !at.Equal(s.now) {
			s.now = at
			if err := o.Cluster.PinClock(ctx, client.ClockPinRequest{Timestamp: client.Instant{Time: at}}); err != nil {
				return err
			}
		}
		if err := a.run(ctx); err != nil {
			return fmt.Errorf("seeding %s: %w", a.subject, err)
		}
		// The engine can respond before an instance reaches its next wait state. The clock must not move until then.
		if err := o.WaitIdle(ctx); err != nil {
			return err
		}
	}
	return o.Cluster.ResetClock(ctx)
}

// deploy deploys all models in the first release, and the changed processes in the second.
func (s *seeder) deploy(ctx context.Context, release int) error {
	var files []client.File
	for _, p := range processes {
		if release == 1 || len(p.stepsOf(1)) != len(p.stepsOf(release)) {
			files = append(files, client.FileOf(p.id+".bpmn", renderBPMN(p, release)))
		}
	}
	if release == 1 {
		for _, name := range []string{"credit.dmn", "approval.form", "reply.form", "equipment.form"} {
			content, err := resources.ReadFile("resources/" + name)
			if err != nil {
				return err
			}
			files = append(files, client.FileOf(name, content))
		}
	}
	_, err := s.users[administrator].CreateDeployment(ctx, client.CreateDeploymentRequest{Resources: files})
	return err
}
