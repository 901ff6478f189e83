package connector

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/tutti-io/tutti/client"
)

// webhooks knows those of the latest version of each process, by their paths. Whether others were deployed is asked with each request, which is one
// row of a search: a webhook is there as soon as its model is.
type webhooks struct {
	cluster *client.Client
	keys    *http.Client // asks for the keys of identity providers
	log     *slog.Logger

	mu      sync.Mutex // held while models are read: everybody waits for the same ones
	read    string     // what was deployed when they were read
	of      map[client.ProcessDefinitionKey][]*webhook
	byPaths map[string][]*webhook

	lastMissReload time.Time // when a request for an unknown path last caused a reload
}

// missReloadInterval limits how often requests for unknown paths, which need no credentials, can cause a reload.
const missReloadInterval = 5 * time.Second

// at returns the webhooks at a path, which all belong to one process.
func (w *webhooks) at(ctx context.Context, path string) ([]*webhook, error) {
	found, err := w.lookUp(ctx, path)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	// Deleted definitions stay searchable, so a deletion shows only in the definition no longer being the latest.
	latest, err := w.cluster.SearchProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{
		Filter: client.ProcessDefinitionFilter{
			ProcessDefinitionKey: found[0].process.ProcessDefinitionKey, IsLatestVersion: client.Some(true)}})
	if err != nil || len(latest.Items) > 0 {
		return found, err
	}
	w.mu.Lock()
	w.read = "stale"
	w.mu.Unlock()
	return w.lookUp(ctx, path)
}

// lookUp returns the cached webhooks at a path. It reloads the cache after a deployment, and also for an unknown path,
// which may belong to an older version that a deletion has made the latest again.
func (w *webhooks) lookUp(ctx context.Context, path string) ([]*webhook, error) {
	deployed, err := w.deployed(ctx)
	if err != nil {
		return nil, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	isStale := deployed != w.read
	if !isStale && len(w.byPaths[path]) == 0 && time.Since(w.lastMissReload) > missReloadInterval {
		isStale, w.lastMissReload = true, time.Now()
	}
	if isStale {
		if err := w.readAll(ctx); err != nil {
			return nil, err
		}
		w.read = deployed
	}
	return w.byPaths[path], nil
}

// deployed returns the key of the newest process definition, which changes with every deployment.
func (w *webhooks) deployed(ctx context.Context) (string, error) {
	newest, err := w.cluster.SearchProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{
		Page: client.Limit(1), Sort: []client.Sort[client.ProcessDefinitionSortField]{client.Desc(client.ProcessDefinitionSortByProcessDefinitionKey)}})
	if err != nil || len(newest.Items) == 0 {
		return "", err
	}
	return string(newest.Items[0].ProcessDefinitionKey), nil
}

// readAll reads the models that it does not know, and says for all paths anew whose they are.
func (w *webhooks) readAll(ctx context.Context) error {
	known, paths := map[client.ProcessDefinitionKey][]*webhook{}, map[string][]*webhook{}
	latest := client.ProcessDefinitionSearchQuery{Page: client.Limit(1_000), Filter: client.ProcessDefinitionFilter{IsLatestVersion: client.Some(true)}}
	for definition, err := range w.cluster.AllProcessDefinitions(ctx, latest) {
		if err != nil {
			return err
		}
		key := definition.ProcessDefinitionKey
		all, read := w.of[key]
		if !read {
			if all, err = w.readOne(ctx, definition); err != nil {
				return err
			}
			if w.of == nil {
				w.of = map[client.ProcessDefinitionKey][]*webhook{}
			}
			w.of[key] = all // whoever comes next need not read it, even if this one goes away
		}
		known[key] = all
		for _, h := range all {
			if paths[h.path], err = w.settle(ctx, paths[h.path], h); err != nil {
				return err
			}
		}
	}
	w.of, w.byPaths = known, paths
	return nil
}

// readOne reads the webhooks of a process. A model that cannot be read has none: it must not take those of others away.
func (w *webhooks) readOne(ctx context.Context, definition client.ProcessDefinitionResult) ([]*webhook, error) {
	text, err := w.cluster.GetProcessDefinitionXML(ctx, definition.ProcessDefinitionKey)
	if errors.Is(err, client.ErrNotFound) {
		return nil, nil // it was deleted in the meantime
	}
	if err != nil {
		return nil, err
	}
	if source, _ := text.Get(); !strings.Contains(string(source), webhookType) {
		return nil, nil
	}
	p, err := readModel(ctx, w.cluster, definition.ProcessDefinitionKey, definition.ProcessDefinitionID)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	var all []*webhook
	if err == nil {
		all, err = webhooksOf(p, definition, w.keys)
	}
	if err != nil {
		w.log.Warn("A process has no webhooks, as its model cannot be understood.", "process", definition.ProcessDefinitionID, "error", err)
	}
	return all, nil
}

// settle gives a path to one process: that which was there first. Else whoever deploys a model could take the requests that are meant for another one.
func (w *webhooks) settle(ctx context.Context, there []*webhook, h *webhook) ([]*webhook, error) {
	if len(there) == 0 || there[0].process.ProcessDefinitionKey == h.process.ProcessDefinitionKey {
		return append(there, h), nil
	}
	before, err := w.since(ctx, there[0].process)
	if err != nil {
		return nil, err
	}
	after, err := w.since(ctx, h.process)
	if err != nil {
		return nil, err
	}
	first, second := there, []*webhook{h}
	if older(after, before) {
		first, second = second, first
	}
	w.log.Warn("Two processes have a webhook at the same path. The older process gets the requests: give the other one another path.",
		"path", h.path, "process", first[0].process.ProcessDefinitionID, "other", second[0].process.ProcessDefinitionID)
	return first, nil
}

// since is the key of the oldest version of a process.
func (w *webhooks) since(ctx context.Context, d client.ProcessDefinitionResult) (client.ProcessDefinitionKey, error) {
	oldest, err := w.cluster.SearchProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{
		Page: client.Limit(1), Sort: []client.Sort[client.ProcessDefinitionSortField]{client.Asc(client.ProcessDefinitionSortByProcessDefinitionKey)},
		Filter: client.ProcessDefinitionFilter{ProcessDefinitionID: client.Eq(d.ProcessDefinitionID), TenantID: d.TenantID}})
	if err != nil || len(oldest.Items) == 0 {
		return d.ProcessDefinitionKey, err
	}
	return oldest.Items[0].ProcessDefinitionKey, nil
}

// older tells which of two keys was given first: they are numbers that rise.
func older(a, b client.ProcessDefinitionKey) bool {
	return len(a) < len(b) || len(a) == len(b) && a < b
}
