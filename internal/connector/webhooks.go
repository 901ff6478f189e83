package connector

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"sync"

	"github.com/tutti-io/tutti/client"
)

// webhooks knows those of the latest version of each process, by their paths. Whether others were deployed is asked with each request, which is one
// row of a search: a webhook is there as soon as its model is.
type webhooks struct {
	cluster *client.Client
	keys    *http.Client // asks for the keys of identity providers
	log     *slog.Logger

	mu      sync.Mutex // held while models are read: everybody waits for the same ones
	loaded  inventory  // when the models were last read
	total   int        // the exact number of definitions then, if loaded.isCapped
	of      map[client.ProcessDefinitionKey][]*webhook
	byPaths map[string][]*webhook
}

// at gives the webhooks at a path: elements of one process.
func (w *webhooks) at(ctx context.Context, path string) ([]*webhook, error) {
	deployed, err := w.deployed(ctx)
	if err != nil {
		return nil, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	isCurrent := deployed == w.loaded
	if isCurrent && deployed.isCapped { // a capped total hides deletions, but any deletion empties the last position
		query := client.ProcessDefinitionSearchQuery{Page: client.From(max(w.total-1, 0), 1)}
		last, err := w.cluster.SearchProcessDefinitions(ctx, query)
		if err != nil {
			return nil, err
		}
		isCurrent = len(last.Items) > 0
	}
	if !isCurrent {
		if err := w.reload(ctx, deployed); err != nil {
			return nil, err
		}
	}
	return w.byPaths[path], nil
}

// reload reads the webhooks again and records the inventory to which they belong.
func (w *webhooks) reload(ctx context.Context, deployed inventory) error {
	total := 0
	if deployed.isCapped {
		query := client.ProcessDefinitionSearchQuery{Page: client.Limit(1_000)}
		for _, err := range w.cluster.AllProcessDefinitions(ctx, query) {
			if err != nil {
				return err
			}
			total++
		}
	}
	if err := w.readAll(ctx); err != nil {
		return err
	}
	w.loaded, w.total = deployed, total
	return nil
}

// inventory summarizes the deployed process definitions, to detect deployments and deletions.
type inventory struct {
	newest   client.ProcessDefinitionKey
	total    int64
	isCapped bool // there are more definitions than a search counts
}

// deployed returns the current inventory.
func (w *webhooks) deployed(ctx context.Context) (inventory, error) {
	newest, err := w.cluster.SearchProcessDefinitions(ctx, client.ProcessDefinitionSearchQuery{
		Page: client.Limit(1), Sort: []client.Sort[client.ProcessDefinitionSortField]{client.Desc(client.ProcessDefinitionSortByProcessDefinitionKey)}})
	if err != nil || len(newest.Items) == 0 {
		return inventory{}, err
	}
	return inventory{newest.Items[0].ProcessDefinitionKey, newest.Page.TotalItems, newest.Page.HasMoreTotalItems}, nil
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
