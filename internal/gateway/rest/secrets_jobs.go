package rest

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/secret"
	"github.com/tutti-io/tutti/internal/secretstore"
)

// ConnectorRole is the role of the internal client through which the built-in connectors call the API.
const ConnectorRole = "connectors"

func isBuiltInConnector(ctx context.Context) bool {
	return requestInfoFrom(ctx).principal.Role == ConnectorRole
}

// activate activates jobs and substitutes their secrets. If all jobs are withheld for unresolved secrets, it activates
// the next ones, so that the worker does not conclude that there are none.
func (s secretHandlers) activate(ctx context.Context, cmd *engine.ActivateJobs) ([]engine.ActivatedJob, error) {
	// Any worker of the process could otherwise take the job, and with it the secrets that are meant for the connector.
	if o := &s.api.options; o.BuiltInConnectors && o.Protected && cmd.Type == bpmn.RESTConnectorType &&
		!isBuiltInConnector(ctx) {
		return nil, problemf(http.StatusForbidden, TitleForbidden, "the server's own connector runs the jobs of type %s: "+
			"to run them in a worker, start the server without --connectors", cmd.Type)
	}
	began, wait := time.Now(), cmd.Wait
	for {
		// No timeout applies here, because activated jobs must reach the worker.
		v, err := s.api.cluster.Execute(ctx, requestInfoFrom(ctx).principal, cmd)
		if err != nil {
			return nil, commandProblem(err)
		}
		jobs := v.(*engine.Activated).Jobs
		hasSecrets := slices.ContainsFunc(jobs, func(j engine.ActivatedJob) bool { return len(j.Secrets) > 0 })
		if len(jobs) == 0 || !hasSecrets && !isBuiltInConnector(ctx) {
			return jobs, nil
		}
		ready, returned := s.substituteAll(ctx, jobs)
		s.api.cluster.ReturnJobs(returned)
		elapsed := time.Since(began).Milliseconds()
		if len(ready)+len(returned) > 0 || elapsed >= max(wait, s.api.options.RequestTimeout.Milliseconds()) {
			return ready, nil
		}
		next := *cmd
		if next.Wait = wait - elapsed; next.Wait <= 0 {
			next.Wait = -1
		}
		cmd = &next
	}
}

// substituteAll returns the jobs to deliver, with their secrets, and the jobs to make activatable again. It raises an
// incident for each of the other jobs.
func (s secretHandlers) substituteAll(
	ctx context.Context, jobs []engine.ActivatedJob,
) (ready, returned []engine.ActivatedJob) {
	lookup, size, substitute := s.cachedLookup(ctx), 0, substituteSecrets
	if isBuiltInConnector(ctx) {
		substitute = deferSecrets
	}
	for i, j := range jobs {
		variables, err := substitute(j, func(name string) (string, error) { return lookup(j.TenantID, name) })
		if size += len(variables); size > engine.MaxActivationBytes && len(ready) > 0 || ctx.Err() != nil {
			return ready, append(returned, jobs[i:]...)
		}
		if err == nil {
			j.Variables = variables
			ready = append(ready, j)
			continue
		}
		raise := &engine.RaiseSecretIncident{Key: j.Key, Deadline: j.Deadline, LeaseToken: j.LeaseToken, Reason: err.Error()}
		if _, err := execute[any](ctx, s.api, raise); err != nil { // the next activation tries again
			returned = append(returned, j)
		}
	}
	return ready, returned
}

// cachedLookup returns a function that reads each secret once per tenant for all jobs of a response. Only the built-in
// connector receives secrets that are restricted to hosts, because the server cannot check where a worker sends them.
func (s secretHandlers) cachedLookup(ctx context.Context) func(tenant, name string) (string, error) {
	type key struct{ tenant, name string }
	type result struct {
		value string
		err   error
	}
	store, rules := secretstore.Chain{s.api.options.Secrets, s.api.options.JobOnlySecrets}, s.api.options.SecretRules
	results := map[key]result{}
	return func(tenant, name string) (string, error) {
		r, ok := results[key{tenant, name}]
		if !ok {
			r.value, _, r.err = s.lookup(ctx, rules.ForTenant(store, tenant), name)
			if r.err == nil && len(rules.Of(name).Hosts) > 0 && !isBuiltInConnector(ctx) {
				r = result{err: fmt.Errorf("the secret %s has hosts in tutti.secrets.rules, so only the built-in REST "+
					"connector may use it: use another secret, or remove the hosts", secret.Prefix+name)}
			}
			results[key{tenant, name}] = r
		}
		return r.value, r.err
	}
}

var errSecretsTooLarge = fmt.Errorf(
	"its variables and secrets exceed %d bytes: make them smaller", engine.MaxActivationBytes)

// substituteSecrets returns the variables of j with the values of its secrets.
func substituteSecrets(j engine.ActivatedJob, lookup func(name string) (string, error)) ([]byte, error) {
	if len(j.Secrets) == 0 {
		return j.Variables, nil
	}
	size := 0
	bound, err := secret.Substitute(feel.TrustedJSON(j.Variables), j.Secrets, func(name string) (string, error) {
		value, err := lookup(name)
		if size += len(value); size > engine.MaxActivationBytes {
			return "", errSecretsTooLarge
		}
		return value, err
	})
	if err != nil {
		return nil, err
	}
	variables := engine.MergeObjects(j.Variables, bound.AppendJSON(nil))
	if len(variables) > engine.MaxActivationBytes {
		return nil, errSecretsTooLarge
	}
	return variables, nil
}

// deferSecrets returns the variables of j with markers in place of its secrets, whose values it adds separately.
func deferSecrets(j engine.ActivatedJob, lookup func(name string) (string, error)) ([]byte, error) {
	deferred, size := map[string]secret.Deferred{}, 0
	variables, err := substituteSecrets(j, func(name string) (string, error) {
		value, err := lookup(name)
		if size += len(value); size > engine.MaxActivationBytes {
			return "", errSecretsTooLarge
		}
		if _, ok := deferred[name]; !ok {
			deferred[name] = secret.Deferred{Marker: rand.Text(), Value: value}
		}
		return deferred[name].Marker, err
	})
	if err != nil {
		return nil, err
	}
	return engine.MergeObjects(variables, secret.DeferredVariables(deferred).AppendJSON(nil)), nil
}
