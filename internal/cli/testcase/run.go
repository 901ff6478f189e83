package testcase

import (
	"context"
	"errors"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// Result is what came of a test.
type Result struct {
	File     string        `json:"file"`
	Name     string        `json:"name"`
	Took     time.Duration `json:"took"` // in nanoseconds
	Failures []Failure     `json:"failures"`
}

// Run runs the tests of a file that are wanted, one after the other, each on an empty cluster with the models, and hands over each result
// when it is there. Where the models cannot be deployed there is one result, which says so. The error is that of the context.
func Run(ctx context.Context, f *File, models []string, wanted func(name string) bool, done func(Result)) error {
	deployed, err := load(models)
	for _, c := range f.Cases {
		if !wanted(c.Name) {
			continue
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		began := time.Now()
		t := &record{ctx: ctx, name: c.Name, path: f.Path, now: step{line: c.Line, name: "models"}}
		if err == nil {
			t.run(func() { err = c.play(t, deployed) })
			t.finish()
		}
		if err != nil {
			done(Result{f.Path, "the models", time.Since(began), []Failure{{f.Path, "models", reason(err)}}})
			return nil
		}
		done(Result{f.Path, c.Name, time.Since(began), t.failures})
	}
	return nil
}

// reason is what a cluster says of a request that it refused, without the way there.
func reason(err error) string {
	var failure *client.APIError
	if errors.As(err, &failure) && failure.Problem.Detail != "" {
		return failure.Problem.Detail
	}
	return err.Error()
}

// play runs the test. The error says that the models were refused.
func (c Case) play(t *record, m *modelSet) error {
	var opts []tuttitest.Option
	if !c.clock.IsZero() {
		opts = append(opts, tuttitest.At(c.clock))
	}
	p := &play{Cluster: tuttitest.New(t, opts...), t: t, workers: map[string]*tuttitest.JobMock{}, modelSet: m, asked: map[string]*tuttitest.Decision{}}
	if _, err := p.Client().CreateDeployment(t.ctx, client.CreateDeploymentRequest{Resources: m.files}); err != nil {
		return err
	}
	for _, s := range c.steps {
		t.now = s
		s.do(p)
	}
	return nil
}
