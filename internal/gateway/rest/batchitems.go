package rest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"runtime/debug"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const (
	// itemPageSize is the number of items that are searched and added to a batch operation at a time.
	itemPageSize = 1000
	// overloadRetryDelay is the pause before retrying when the cluster is overloaded.
	overloadRetryDelay = 250 * time.Millisecond
	// itemPageTimeout limits the retries for one page of items.
	itemPageTimeout = 5 * time.Minute
	// stalledSearchTimeout is the time without progress after which a search is assumed to belong to a failed node. It
	// exceeds itemPageTimeout so that a search that is still retrying is not duplicated.
	stalledSearchTimeout = itemPageTimeout + time.Minute
)

// itemSearch is the paged search for the items of a batch operation. Its exported fields are stored with each page of
// items, so the search resumes after a restart, with the permissions that the creator has at that time.
type itemSearch struct {
	Query  search.Query
	Who    identity.Principal
	Tenant string `json:",omitempty"` // tenant that the request was restricted to
	Newest int64  // Newest excludes items that were created later, in Unix milliseconds. 0 means no bound.
	Page   int32  // number of pages added so far
	batch  int64
	find   itemFinder
	kind   string // type of the batch operation
}

func (s *itemSearch) isFinished() bool { return s.Page > 0 && s.Query.Page.After == "" }

// itemFinder returns the next page of items and its end cursor, which is empty for the last page.
type itemFinder func(ctx context.Context, q search.Query, newest int64) (items []batchop.Item, end string, err error)

// finderFor returns the item finder for a batch operation type.
func (bh batchHandlers) finderFor(kind string) itemFinder {
	inState := search.Condition{Field: "state", Op: search.In, Values: applicableStates[kind]}
	if len(inState.Values) == 1 {
		inState.Op = search.Eq
	}
	switch kind {
	case record.BatchCancel:
		return bh.instanceFinder(inState, search.Condition{
			Field:  "parentProcessInstanceKey",
			Op:     search.Exists,
			Values: []any{false},
		})
	case record.BatchResolve:
		return bh.incidentFinder(bh.instanceFinder(inState, equals("hasIncident", true)))
	case record.BatchUpdateJobs:
		return bh.findOpenJobs
	case record.BatchDeleteDecisions:
		return bh.findDecisionInstances
	}
	return bh.instanceFinder(inState)
}

// ResumeBatchOperations resumes the item searches that a restart interrupted. Call it once after opening the cluster.
// With several nodes, only stalled searches are resumed, because another node may still be running them.
func (a *API) ResumeBatchOperations() error {
	if a.cluster.HasDatabase() {
		var cursors map[int64]string
		a.cluster.RunPeriodically(stalledSearchTimeout, func() { cursors = a.batches().adoptStalledSearches(cursors) })
		return nil
	}
	open, err := a.cluster.BatchSearches()
	if err == nil {
		a.batches().resumeSearches(open)
	}
	return err
}

// adoptStalledSearches resumes the searches whose cursors are the same as before, if this node leads partition 1. It
// returns the current cursors by batch operation.
func (bh batchHandlers) adoptStalledSearches(before map[int64]string) map[int64]string {
	open, err := bh.api.cluster.BatchSearches()
	if err != nil || !bh.api.cluster.LeadsFirstPartition() {
		return nil
	}
	now := map[int64]string{}
	var stalled []batchop.PendingSearch
	for _, o := range open {
		now[o.Batch] = string(o.Cursor)
		if cursor, known := before[o.Batch]; known && cursor == now[o.Batch] {
			stalled = append(stalled, o)
		}
	}
	bh.resumeSearches(stalled)
	return now
}

func (bh batchHandlers) resumeSearches(open []batchop.PendingSearch) {
	for _, o := range open {
		s, err := decodeItemSearch(o.Cursor)
		if err != nil { // the creation was never acknowledged, or a newer version wrote the cursor
			bh.api.options.Logger.Warn("The item search of a batch operation cannot be resumed.", "batchOperation", o.Batch,
				"error", err)
			bh.api.cluster.RunInBackground(func(ctx context.Context) { bh.abandon(ctx, o.Batch) })
			continue
		}
		s.batch, s.kind, s.find = o.Batch, o.Type, bh.finderFor(o.Type)
		bh.continueSearch(s)
	}
}

func decodeItemSearch(stored []byte) (*itemSearch, error) {
	if len(stored) == 0 {
		return nil, errors.New("the server stopped before the first page was added")
	}
	s, read := &itemSearch{}, json.NewDecoder(bytes.NewReader(stored))
	read.DisallowUnknownFields()
	read.UseNumber()
	if err := read.Decode(s); err != nil {
		return nil, err
	}
	if matchesEverything(s.Query) {
		return nil, errors.New("the stored query has no condition and would match everything")
	}
	for _, conditions := range append(s.Query.Or, s.Query.Conditions) {
		for _, c := range conditions {
			for i, v := range c.Values {
				if n, ok := v.(json.Number); ok {
					whole, err := n.Int64()
					if err != nil {
						return nil, err
					}
					c.Values[i] = whole
				}
			}
		}
	}
	return s, nil
}

// continueSearch adds the remaining items in the background. After a shutdown, ResumeBatchOperations continues.
func (bh batchHandlers) continueSearch(s *itemSearch) {
	if s.isFinished() {
		return
	}
	bh.api.cluster.RunInBackground(func(ctx context.Context) {
		ctx = context.WithValue(ctx, requestKey{}, requestInfo{principal: s.Who, tenant: s.Tenant})
		for !s.isFinished() {
			if err := bh.addNextPageWithRetry(ctx, s); err != nil {
				if p, ok := errors.AsType[*Problem](err); ok && p.Status >= http.StatusServiceUnavailable && ctx.Err() == nil &&
					bh.api.options.Maintenance.State().Recovering {
					continue // the mode can last longer than itemPageTimeout
				}
				if ctx.Err() == nil {
					bh.api.options.Logger.Warn("The item search of a batch operation failed.", "batchOperation", s.batch, "error", err)
					bh.abandon(ctx, s.batch)
				}
				return
			}
		}
	})
}

// abandon fails a batch operation whose item search cannot finish.
func (bh batchHandlers) abandon(ctx context.Context, batch int64) {
	_ = retryWhileUnavailable(ctx, func() error {
		_, err := execute[any](ctx, bh.api, &batchop.Abandon{Key: batch})
		return err
	})
}

// addNextPageWithRetry calls addNextPage and retries for up to itemPageTimeout while the cluster is unavailable.
func (bh batchHandlers) addNextPageWithRetry(ctx context.Context, s *itemSearch) (err error) {
	defer func() {
		if cause := recover(); cause != nil { // a panic would otherwise crash the server again after each restart
			err = fmt.Errorf("the search panicked: %v\n%s", cause, debug.Stack())
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, itemPageTimeout)
	defer cancel()
	return retryWhileUnavailable(ctx, func() error { return bh.addNextPage(ctx, s) })
}

// retryWhileUnavailable repeats try while it fails with 503 or 504, until ctx is done.
func retryWhileUnavailable(ctx context.Context, try func() error) error {
	for {
		err := try()
		var p *Problem
		if !errors.As(err, &p) || p.Status != http.StatusServiceUnavailable && p.Status != http.StatusGatewayTimeout {
			return err
		}
		select {
		case <-time.After(overloadRetryDelay):
		case <-ctx.Done():
			return err
		}
	}
}

// addNextPage searches the next page of items, adds it to the batch operation and advances s. The cursor is empty after
// the last page.
func (bh batchHandlers) addNextPage(ctx context.Context, s *itemSearch) error {
	items, end, err := s.find(ctx, s.Query, s.Newest)
	if err != nil {
		return err
	}
	if bh.api.cluster.Directory().Profile(s.Who).IsBlocked() {
		// Without permissions the search returns an empty page, which would look like the last.
		return errors.New("the creator of the batch operation was disabled, or its API token was revoked")
	}
	cmd, next := &batchop.AddItems{Batch: s.batch, Page: s.Page, Items: items}, *s
	next.Page++
	if next.Query.Page.After = end; end != "" {
		if next.Newest == 0 {
			next.Newest, err = bh.newestItemTime(ctx, s.kind)
		}
		if err == nil {
			cmd.Cursor, err = json.Marshal(&next)
		}
		if err != nil {
			return err
		}
	}
	storedCursor, err := execute[[]byte](ctx, bh.api, cmd)
	// AddItems returns a cursor if this page was added before, possibly with other items. Continuing from that cursor
	// misses no item.
	if err == nil && len(storedCursor) > 0 {
		var stored *itemSearch
		if stored, err = decodeItemSearch(storedCursor); err == nil {
			next = *stored
			next.batch, next.kind, next.find = s.batch, s.kind, s.find
		}
	}
	if err == nil {
		*s = next
	}
	return err
}

// searchItemPage runs a search and converts one page of results to items.
func searchItemPage[R any](
	ctx context.Context, a *API, q search.Query, run func(context.Context, search.Query) (search.Result[R], error),
	toItem func(*R) batchop.Item,
) ([]batchop.Item, string, error) {
	q.Page.Limit = itemPageSize
	page, items, err := runSearch(ctx, a, q, run, toItem)
	if err != nil || len(items) < itemPageSize {
		return items, "", err
	}
	return items, page.EndCursor.Value(), nil
}

// instanceFinder returns a finder for process instances that also match the given conditions.
func (bh batchHandlers) instanceFinder(required ...search.Condition) itemFinder {
	return func(ctx context.Context, q search.Query, newest int64) ([]batchop.Item, string, error) {
		q.Conditions = append(q.Conditions[:len(q.Conditions):len(q.Conditions)], required...)
		if newest != 0 {
			q.Conditions = append(q.Conditions, search.Condition{Field: "startDate", Op: search.Lte, Values: []any{newest}})
		}
		q.Sort = []search.SortField{{Field: "startDate"}} // index order, so all pages cost the same
		return searchItemPage(ctx, bh.api, q, bh.api.view(ctx).ProcessInstances,
			func(r *record.ProcessInstance) batchop.Item {
				return batchop.Item{
					Key:             r.Key,
					ProcessInstance: r.Key,
					RootInstance:    r.RootKey,
					TenantID:        r.TenantID,
					DefinitionID:    r.Definition.ID,
				}
			})
	}
}

// newestItemTime returns the latest creation time of a possible item of a batch operation type, in Unix milliseconds.
// With a pinned clock it can be in the future.
func (bh batchHandlers) newestItemTime(ctx context.Context, kind string) (newest int64, err error) {
	if kind == record.BatchUpdateJobs {
		return bh.newestJobTime(ctx)
	}
	latest := func(field string) search.Query {
		return search.Query{Sort: []search.SortField{{Field: field, Desc: true}}, Page: search.Page{Limit: 1}}
	}
	instances, err := bh.api.unrestricted.ProcessInstances(ctx, latest("startDate"))
	if err != nil {
		return 0, searchProblem(err)
	}
	if len(instances.Items) > 0 {
		newest = instances.Items[0].StartedAt
	}
	decisions, err := bh.api.unrestricted.DecisionInstances(ctx, latest("evaluationDate"))
	if err != nil {
		return 0, searchProblem(err)
	}
	if len(decisions.Items) > 0 {
		newest = max(newest, decisions.Items[0].EvaluatedAt)
	}
	return newest, nil
}

// findDecisionInstances is the item finder for decision instances.
func (bh batchHandlers) findDecisionInstances(
	ctx context.Context, q search.Query, newest int64,
) ([]batchop.Item, string, error) {
	if newest != 0 {
		q.Conditions = append(q.Conditions[:len(q.Conditions):len(q.Conditions)],
			search.Condition{Field: "evaluationDate", Op: search.Lte, Values: []any{newest}})
	}
	return searchItemPage(ctx, bh.api, q, bh.api.view(ctx).DecisionInstances,
		func(r *record.DecisionInstance) batchop.Item {
			return batchop.Item{
				Key:             r.Key,
				ProcessInstance: r.ProcessInstanceKey,
				RootInstance:    r.RootProcessInstance,
				TenantID:        r.TenantID,
				DefinitionID:    r.DefinitionID,
			}
		})
}

// incidentFinder returns a finder for the active incidents of the process instances that instances finds.
func (bh batchHandlers) incidentFinder(instances itemFinder) itemFinder {
	return func(ctx context.Context, q search.Query, newest int64) ([]batchop.Item, string, error) {
		in, end, err := instances(ctx, q, newest)
		if err != nil || len(in) == 0 {
			return nil, end, err
		}
		ctx, cancel := context.WithTimeout(ctx, bh.api.options.RequestTimeout)
		defer cancel()
		var keys []any
		for _, t := range in {
			keys = append(keys, t.Key)
		}
		query := search.Query{
			Conditions: []search.Condition{equals("state", "ACTIVE"),
				{Field: "processInstanceKey", Op: search.In, Values: keys}},
			Page: search.Page{Limit: itemPageSize},
		}
		var items []batchop.Item
		for {
			result, err := bh.api.view(ctx).Incidents(ctx, query)
			if err != nil {
				return nil, "", searchProblem(err)
			}
			for _, r := range result.Items {
				items = append(items, batchop.Item{
					Key:             r.Key,
					ProcessInstance: r.ProcessInstance,
					RootInstance:    r.RootInstance,
					TenantID:        r.TenantID,
					DefinitionID:    r.DefinitionID,
				})
			}
			if len(result.Items) < itemPageSize {
				return items, end, nil
			}
			query.Page.After = result.End
		}
	}
}
