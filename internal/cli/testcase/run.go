package testcase

import (
	"context"
	"errors"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// Result is the outcome of one test.
type Result struct {
	File     string        `json:"file"`
	Name     string        `json:"name"`
	Duration time.Duration `json:"durationNanos"`
	Failures []Failure     `json:"failures"`
}

// Run executes the selected tests of f in order, each on an empty cluster with the models, and calls done with each
// result. A failed deployment produces a single failed result. Run returns an error only if ctx is done.
func Run(ctx context.Context, f *File, models []string, wanted func(name string) bool, done func(Result)) error {
	deployed, err := loadModels(models)
	for _, c := range f.Cases {
		if !wanted(c.Name) {
			continue
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		startedAt := time.Now()
		t := &recorder{ctx: ctx, name: c.Name, path: f.Path, current: step{line: c.Line, name: "models"}}
		if err == nil {
			t.run(func() { err = c.execute(t, deployed) })
			t.runCleanups()
		}
		if err != nil {
			done(Result{f.Path, "the models", time.Since(startedAt), []Failure{{f.Path, "models", errorDetail(err)}}})
			return nil
		}
		done(Result{f.Path, c.Name, time.Since(startedAt), t.failures})
	}
	return nil
}

// errorDetail returns an API error's detail, or else the error message.
func errorDetail(err error) string {
	var failure *client.APIError
	if errors.As(err, &failure) && failure.Problem.Detail != "" {
		return failure.Problem.Detail
	}
	return err.Error()
}

// execute runs the test. It returns an error only if the deployment fails.
func (c Case) execute(t *recorder, m *modelSet) error {
	var opts []tuttitest.Option
	if !c.clock.IsZero() {
		opts = append(opts, tuttitest.At(c.clock))
	}
	p := &execution{
		Cluster:   tuttitest.New(t, opts...),
		t:         t,
		workers:   map[string]*tuttitest.JobMock{},
		modelSet:  m,
		evaluated: map[string]*tuttitest.Decision{},
	}
	if _, err := p.Client().CreateDeployment(t.ctx, client.CreateDeploymentRequest{Resources: m.files}); err != nil {
		return err
	}
	for _, s := range c.steps {
		t.current = s
		s.do(p)
	}
	return nil
}
