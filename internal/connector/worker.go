package connector

import (
	"context"
	"encoding/json"
	"errors"
	"net/url"
	"path"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// concurrency is the maximum number of concurrent outbound requests.
const concurrency = 32

// httpWorker handles the jobs of the HTTP connector.
type httpWorker struct {
	cluster *client.Client
	secrets secretstore.Store
	rules   SecretRules
	models  *inputCache
	sender  *httpSender
}

// handle is the job handler.
func (c *httpWorker) handle(ctx context.Context, job *client.Job) (client.Object, error) {
	secrets := &secretResolver{secrets: c.rules.ForTenant(c.secrets, job.TenantID), rules: c.rules}
	o := &outcome{job: job, secrets: secrets, limit: c.sender.limit}
	if err := job.CustomHeaders.Decode(&o.headers); err != nil {
		return client.Object{}, err
	}
	if _, err := parseDuration("the header retryBackoff", o.headers["retryBackoff"]); err != nil {
		return client.Object{}, o.fail(err, feel.Null)
	}
	o.response, o.err = c.execute(ctx, job, secrets)
	if cause := context.Cause(ctx); errors.Is(cause, client.ErrDrainTimeout) || errors.Is(cause, client.ErrJobLost) {
		return client.Object{}, client.ErrLeaveJob // the server is stopping, or another worker has the job
	}
	return o.jobResult()
}

// execute sends the job's request and returns the response as a FEEL context.
func (c *httpWorker) execute(ctx context.Context, job *client.Job, secrets *secretResolver) (feel.Value, error) {
	in, err := c.inputs(ctx, job, secrets)
	if err != nil {
		return feel.Null, err
	}
	r, err := parseRequest(in, newDocumentLoader(ctx, c.cluster, job.TenantID))
	if err != nil {
		return feel.Null, err
	}
	if err := c.authorize(ctx, r, secrets); err != nil {
		return feel.Null, err
	}
	a, err := c.sender.send(ctx, r, secrets)
	if err != nil {
		return feel.Null, err
	}
	response := a.toFEEL(r)
	if err := a.checkStatus(hostOf(r.url), response); err != nil {
		return feel.Null, err
	}
	switch {
	case a.status >= 300, r.format.isDefault(): // a redirect's body is not the resource
		return response, nil
	case r.format.choice == formatDocument:
		return c.storeDocument(ctx, job.TenantID, fileNameOf(secrets.redact(r.url)), a, response)
	}
	body, err := r.format.decode(a.body)
	return response.With("body", body), err
}

// inputs returns the values of the element's input mappings, with secrets resolved. Other variables are excluded.
func (c *httpWorker) inputs(ctx context.Context, job *client.Job, secrets *secretResolver) (feel.Value, error) {
	mappings, err := c.models.get(ctx, job.ProcessDefinitionKey, job.ProcessDefinitionID, job.ElementID)
	if err != nil {
		return feel.Null, err
	}
	return secrets.resolveInputs(mappings, feel.TrustedJSON(job.Variables.Raw()))
}

// withPath returns a copy of the context v with value set at the target path.
func withPath(v feel.Value, target []string, value feel.Value) feel.Value {
	if len(target) == 0 {
		return value
	}
	return v.With(target[0], withPath(entry(v, target[0]), target[1:], value))
}

// authorize requests an access token and adds it to r, if r uses OAuth.
func (c *httpWorker) authorize(ctx context.Context, r *request, secrets *secretResolver) error {
	t, err := r.tokenRequest()
	if t == nil {
		return err
	}
	secrets.markSensitive(toString(entry(r.auth, "refreshToken")))
	secrets.markSensitive(toString(entry(r.auth, "clientSecret")))
	a, err := c.sender.send(ctx, t, secrets)
	if err != nil {
		return err
	}
	response := a.toFEEL(t)
	host := hostOf(t.url)
	if err := a.checkStatus(host, response); err != nil {
		return err
	}
	token := toString(entry(entry(response, "body"), "access_token"))
	if token == "" {
		return modelErrorf("the token response from %s has the status %d and no access_token", host, a.status)
	}
	secrets.markSensitive(token)
	r.auth = feel.NewContext(feel.Entry{Key: "type", Value: feel.String("bearer")},
		feel.Entry{Key: "token", Value: feel.String(token)})
	return nil
}

// storeDocument uploads the response body and replaces it with a document reference.
func (c *httpWorker) storeDocument(
	ctx context.Context, tenant, name string, a *httpResponse, response feel.Value,
) (feel.Value, error) {
	file := client.FileOf(name, a.body)
	if kind := a.header.Get("Content-Type"); kind != "" {
		file = file.WithType(kind)
	}
	document, err := c.cluster.CreateDocument(ctx, client.CreateDocumentRequest{File: file}, client.OnlyTenant(tenant))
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
	return "the remote server"
}

// fileNameOf returns the last path segment of a URL, or "response".
func fileNameOf(address string) string {
	to, err := url.Parse(address)
	if err != nil || path.Base(to.Path) == "/" || path.Base(to.Path) == "." {
		return "response"
	}
	return path.Base(to.Path)
}
