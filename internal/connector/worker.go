package connector

import (
	"context"
	"encoding/json"
	"errors"
	"net/url"
	"path"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
)

// JobType is the type of the jobs that are requests over HTTP.
const JobType = "io.camunda:http-json:1"

// concurrency is how many requests are under way at once.
const concurrency = 32

// A caller does the jobs that are requests.
type caller struct {
	cluster  *client.Client
	secrets  Secrets
	models   *models
	exchange *exchange
}

// do makes the request that a job's element wants, and says what becomes of the job.
func (c *caller) do(ctx context.Context, job *client.Job) (client.Object, error) {
	d := &disclosure{secrets: c.secrets}
	response, err := c.request(ctx, job, d)
	if cause := context.Cause(ctx); errors.Is(cause, client.ErrDrainTimeout) || errors.Is(cause, client.ErrJobLost) {
		return client.Object{}, client.ErrLeaveJob // the server stops, or somebody else has it
	}
	o := &outcome{job: job, response: response, err: err, d: d, limit: c.exchange.limit}
	if err := job.CustomHeaders.Decode(&o.headers); err != nil {
		return client.Object{}, err
	}
	return o.settle()
}

// request makes the request, and gives the answer as expressions see it.
func (c *caller) request(ctx context.Context, job *client.Job, d *disclosure) (feel.Value, error) {
	in, err := c.inputs(ctx, job, d)
	if err != nil {
		return feel.Null, err
	}
	r, err := readRequest(in)
	if err != nil {
		return feel.Null, err
	}
	if t := r.tokenRequest(); t != nil {
		if err := c.authorize(ctx, r, t, d); err != nil {
			return feel.Null, err
		}
	}
	a, err := c.exchange.ask(ctx, r, d)
	if err != nil {
		return feel.Null, err
	}
	response := a.response(r)
	if err := a.judge(hostOf(r.url), response); err != nil {
		return feel.Null, err
	}
	if !r.store {
		return response, nil
	}
	return c.keep(ctx, r, a, response)
}

// inputs gives what the inputs of the job's element say, with secrets. What only variables of the process have is no input.
func (c *caller) inputs(ctx context.Context, job *client.Job, d *disclosure) (feel.Value, error) {
	mappings, err := c.models.of(ctx, job.ProcessDefinitionKey, job.ProcessDefinitionID, job.ElementID)
	if err != nil {
		return feel.Null, err
	}
	given := feel.TrustedJSON(job.Variables.Raw())
	vars := feel.VariablesOf(given)
	in := feel.NewContext()
	for _, m := range mappings {
		value := given
		for _, name := range m.Target {
			value = entry(value, name)
		}
		if value, err = d.input(m, value, vars); err != nil {
			return in, mistake{err}
		}
		in = with(in, m.Target, value)
	}
	return in, nil
}

// with sets a value inside of a context.
func with(v feel.Value, target []string, value feel.Value) feel.Value {
	if len(target) == 0 {
		return value
	}
	return v.With(target[0], with(entry(v, target[0]), target[1:], value))
}

// authorize gets a token for a request.
func (c *caller) authorize(ctx context.Context, r, t *request, d *disclosure) error {
	a, err := c.exchange.ask(ctx, t, d)
	if err != nil {
		return err
	}
	response := a.response(t)
	host := hostOf(t.url)
	if err := a.judge(host, response); err != nil {
		return err
	}
	token := plain(entry(entry(response, "body"), "access_token"))
	if token == "" {
		return mistakef("%s was asked for a token, and its answer has no access_token", host)
	}
	d.tell(token)
	r.access = feel.NewContext(feel.Entry{Key: "type", Value: feel.String("bearer")}, feel.Entry{Key: "token", Value: feel.String(token)})
	return nil
}

// keep makes a document of an answer, which then stands in the place of the body.
func (c *caller) keep(ctx context.Context, r *request, a *answer, response feel.Value) (feel.Value, error) {
	file := client.FileOf(nameOf(r.url), a.body)
	if kind := a.header.Get("Content-Type"); kind != "" {
		file = file.WithType(kind)
	}
	document, err := c.cluster.CreateDocument(ctx, client.CreateDocumentRequest{File: file})
	if err != nil {
		return response, err
	}
	text, err := json.Marshal(document)
	if err != nil {
		return response, err
	}
	return response.With("body", feel.Null).With("document", feel.TrustedJSON(text)), nil
}

func hostOf(address string) string {
	if to, err := url.Parse(address); err == nil {
		return to.Host
	}
	return "the other side"
}

// nameOf is the end of an address's path, as the name of what was there.
func nameOf(address string) string {
	to, err := url.Parse(address)
	if err != nil || path.Base(to.Path) == "/" || path.Base(to.Path) == "." {
		return "response"
	}
	return path.Base(to.Path)
}
