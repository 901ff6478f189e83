package connector

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
)

// webhookRegistry caches the webhooks of the latest version of each process. Every lookup checks for new deployments
// with a one-row search, so a webhook works as soon as it is deployed.
type webhookRegistry struct {
	cluster *client.Client
	keys    *http.Client // fetches JWT signing keys
	log     *slog.Logger

	mu           sync.Mutex // held during a reload, so that concurrent requests share it
	loadedKey    string     // the newest definition key at the last reload
	byDefinition map[client.ProcessDefinitionKey][]*webhook
	byPaths      map[string][]*webhook

	lastMissReload time.Time   // when a request for an unknown path last caused a reload
	isCleared      atomic.Bool // not guarded by mu, because a reload waits for a running purge or restore
}

// missReloadInterval limits how often requests for unknown paths, which need no credentials, can cause a reload.
const missReloadInterval = 5 * time.Second

// find returns the webhooks at a path, which all belong to one process.
func (w *webhookRegistry) find(ctx context.Context, path string) ([]*webhook, error) {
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
	w.loadedKey = "stale"
	w.mu.Unlock()
	return w.lookUp(ctx, path)
}

// lookUp returns the cached webhooks at a path. It reloads the cache after a deployment, and also for an unknown path,
// which may belong to an older version that a deletion has made the latest again.
func (w *webhookRegistry) lookUp(ctx context.Context, path string) ([]*webhook, error) {
	deployed, err := w.newestDefinitionKey(ctx)
	if err != nil {
		return nil, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.isCleared.Swap(false) {
		w.byDefinition, w.loadedKey = nil, "stale"
	}
	isStale := deployed != w.loadedKey
	if !isStale && len(w.byPaths[path]) == 0 && time.Since(w.lastMissReload) > missReloadInterval {
		isStale, w.lastMissReload = true, time.Now()
	}
	if isStale {
		if err := w.reload(ctx); err != nil {
			return nil, err
		}
		w.loadedKey = deployed
	}
	return w.byPaths[path], nil
}

// newestDefinitionKey returns the key of the newest process definition, which changes with every deployment.
func (w *webhookRegistry) newestDefinitionKey(ctx context.Context) (string, error) {
	newest, err := w.cluster.SearchProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{
		Page: client.Limit(1),
		Sort: []client.Sort[client.ProcessDefinitionSortField]{client.Desc(
			client.ProcessDefinitionSortByProcessDefinitionKey)},
	})
	if err != nil || len(newest.Items) == 0 {
		return "", err
	}
	return string(newest.Items[0].ProcessDefinitionKey), nil
}

// reload parses new definitions and rebuilds the index of paths.
func (w *webhookRegistry) reload(ctx context.Context) error {
	known, paths := map[client.ProcessDefinitionKey][]*webhook{}, map[string][]*webhook{}
	latest := client.ProcessDefinitionSearchQuery{
		Page:   client.Limit(1_000),
		Filter: client.ProcessDefinitionFilter{IsLatestVersion: client.Some(true)},
		Sort: []client.Sort[client.ProcessDefinitionSortField]{client.Asc(
			client.ProcessDefinitionSortByProcessDefinitionKey)},
	}
	for definition, err := range w.cluster.AllProcessDefinitions(ctx, latest) {
		if err != nil {
			return err
		}
		key := definition.ProcessDefinitionKey
		all, read := w.byDefinition[key]
		if !read {
			if all, err = w.loadDefinition(ctx, definition); err != nil {
				return err
			}
			if w.byDefinition == nil {
				w.byDefinition = map[client.ProcessDefinitionKey][]*webhook{}
			}
			w.byDefinition[key] = all // keep the progress if this request is canceled
		}
		known[key] = all
		for _, h := range all {
			// The engine gives a path to one process. Should two have it all the same, the older definition keeps it.
			if others := paths[h.path]; len(others) == 0 || others[0].process.ProcessDefinitionKey == key {
				paths[h.path] = append(others, h)
			}
		}
	}
	w.byDefinition, w.byPaths = known, paths
	return nil
}

// loadDefinition returns the webhooks of a process. An invalid model is logged and skipped, so that it cannot disable
// other webhooks.
func (w *webhookRegistry) loadDefinition(
	ctx context.Context, definition client.ProcessDefinitionResult,
) ([]*webhook, error) {
	text, err := w.cluster.GetProcessDefinitionXML(ctx, definition.ProcessDefinitionKey)
	if errors.Is(err, client.ErrNotFound) {
		return nil, nil // it was deleted in the meantime
	}
	if err != nil {
		return nil, err
	}
	if source, _ := text.Get(); !strings.Contains(string(source), bpmn.WebhookType) {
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
		w.log.Warn("Ignoring the webhooks of an invalid model.", "process", definition.ProcessDefinitionID, "error", err)
	}
	return all, nil
}
