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
	// itemsAtOnce is how many items of a batch operation are looked up and handed over together.
	itemsAtOnce = 1000
	// pauseUnderLoad is what the search for more items leaves a cluster that has too much to do.
	pauseUnderLoad = 250 * time.Millisecond
	// patience is how long it is tried to find the next items.
	patience = 5 * time.Minute
	// standsStill is after how long without an item a search is taken for that of a node that was lost. As one that only had to wait goes on beside it,
	// it is longer than patience.
	standsStill = patience + time.Minute
)

// itemSearch is the search for the things that a batch operation works on, some at a time. What is exported is kept with the operation, in one commit
// with the items that were found, so that the search goes on after a restart: with the rights that who asked for it has then.
type itemSearch struct {
	Query  search.Query
	Who    identity.Principal
	Tenant string `json:",omitempty"` // the one that the request was about
	Newest int64  // when the newest process instance began that was there then, in Unix milliseconds: later ones are not meant. 0: all are
	Page   int32  // how many were handed over
	batch  int64
	find   finder
}

// finder looks up the next things that a query finds. The end is a cursor behind them; empty: these were the last.
type finder func(ctx context.Context, q search.Query, newest int64) (things []batchop.Item, end string, err error)

// finder is how the things for a type of batch operation are found.
func (a *API) finder(kind string) finder {
	switch kind {
	case record.BatchCancel:
		return a.instancesFor(is("state", "ACTIVE"), search.Condition{Field: "parentProcessInstanceKey", Op: search.Exists, Values: []any{false}})
	case record.BatchResolve:
		return a.incidentsOf(a.instancesFor(is("state", "ACTIVE"), is("hasIncident", true)))
	case record.BatchDelete:
		return a.instancesFor(search.Condition{Field: "state", Op: search.In, Values: []any{"COMPLETED", "TERMINATED"}})
	case record.BatchDeleteDecisions:
		return a.evaluations
	}
	return a.instancesFor(is("state", "ACTIVE"))
}

// GoOnWithBatches looks for the items of the batch operations that a restart has come in between. It is called once, when the cluster was opened.
// Where there are several nodes another one may be at it, so those are taken up that stand still.
func (a *API) GoOnWithBatches() error {
	if several, _ := a.cluster.Several(); several {
		a.cluster.Behind(a.takeUpBatches)
		return nil
	}
	open, err := a.cluster.BatchSearches()
	if err == nil {
		a.goOnWith(open)
	}
	return err
}

// takeUpBatches goes on, on the node that decides for the first partition, with the searches of nodes that were lost.
func (a *API) takeUpBatches(ctx context.Context) {
	tick := time.NewTicker(standsStill)
	defer tick.Stop()
	before := map[int64]string{}
	for {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return
		}
		open, err := a.cluster.BatchSearches()
		if _, first := a.cluster.Several(); !first || err != nil {
			clear(before)
			continue
		}
		now := map[int64]string{}
		var still []batchop.PendingSearch
		for _, o := range open {
			now[o.Batch] = string(o.Cursor)
			if rest, known := before[o.Batch]; known && rest == now[o.Batch] {
				still = append(still, o)
			}
		}
		a.goOnWith(still)
		before = now
	}
}

func (a *API) goOnWith(open []batchop.PendingSearch) {
	for _, o := range open {
		s, err := restored(o.Cursor)
		if err != nil { // nobody was told that there is such an operation, or a later version has begun it
			a.o.Logger.Warn("the search for the items of a batch operation cannot go on", "batchOperation", o.Batch, "error", err)
			a.cluster.Behind(func(ctx context.Context) { a.abandon(ctx, o.Batch) })
			continue
		}
		s.batch, s.find = o.Batch, a.finder(o.Type)
		a.goOn(s)
	}
}

func restored(kept []byte) (*itemSearch, error) {
	if len(kept) == 0 {
		return nil, errors.New("the server ended before it had found any")
	}
	s, read := &itemSearch{}, json.NewDecoder(bytes.NewReader(kept))
	read.DisallowUnknownFields()
	read.UseNumber()
	if err := read.Decode(s); err != nil {
		return nil, err
	}
	if len(s.Query.Conditions) == 0 && len(s.Query.Or) == 0 {
		return nil, errors.New("it has no condition; that would be everything")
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

// goOn finds the rest of the items behind the answer. Where the cluster closes meanwhile, it goes on when that is open again.
func (a *API) goOn(s *itemSearch) {
	if s.Query.Page.After == "" {
		return
	}
	a.cluster.Behind(func(ctx context.Context) {
		ctx = context.WithValue(ctx, requestKey{}, request{who: s.Who, tenant: s.Tenant})
		for s.Query.Page.After != "" {
			if err := a.findItemsInTime(ctx, s); err != nil {
				if ctx.Err() == nil {
					a.o.Logger.Warn("the search for the items of a batch operation ended early", "batchOperation", s.batch, "error", err)
					a.abandon(ctx, s.batch)
				}
				return
			}
		}
	})
}

// abandon ends a batch operation whose things cannot be found.
func (a *API) abandon(ctx context.Context, batch int64) {
	_ = untilItWorks(ctx, func() error {
		_, err := do[any](ctx, a, &batchop.Abandon{Key: batch})
		return err
	})
}

// findItemsInTime is findItems behind an answer that was given: when there is too much to do it tries again.
func (a *API) findItemsInTime(ctx context.Context, s *itemSearch) (err error) {
	defer func() {
		if cause := recover(); cause != nil { // else it would end the server, and the next one
			err = fmt.Errorf("it panicked: %v\n%s", cause, debug.Stack())
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	return untilItWorks(ctx, func() error { return a.findItems(ctx, s) })
}

// untilItWorks tries something again as long as the cluster cannot do it now.
func untilItWorks(ctx context.Context, try func() error) error {
	for {
		err := try()
		var p *Problem
		if !errors.As(err, &p) || p.Status != http.StatusServiceUnavailable && p.Status != http.StatusGatewayTimeout {
			return err
		}
		select {
		case <-time.After(pauseUnderLoad):
		case <-ctx.Done():
			return err
		}
	}
}

// findItems looks up the next things that a batch operation works on and hands them over; the query then stands behind them, or has no cursor
// when these were the last.
func (a *API) findItems(ctx context.Context, s *itemSearch) error {
	things, end, err := s.find(ctx, s.Query, s.Newest)
	if err != nil {
		return err
	}
	cmd, next := &batchop.AddItems{Batch: s.batch, Page: s.Page, Items: things}, *s
	next.Page++
	if next.Query.Page.After = end; end != "" {
		if next.Newest == 0 {
			next.Newest, err = a.newestStart(ctx)
		}
		if err == nil {
			cmd.Cursor, err = json.Marshal(&next)
		}
		if err != nil {
			return err
		}
	}
	known, err := do[[]byte](ctx, a, cmd)
	if err == nil && len(known) > 0 { // the page was known: another one's may end elsewhere, and things between the two would be left out
		var further *itemSearch
		if further, err = restored(known); err == nil {
			further.batch, further.find, next = s.batch, s.find, *further
		}
	}
	if err == nil {
		*s = next
	}
	return err
}

// thingsOf finds the next things of a batch operation by a search.
func thingsOf[R any](ctx context.Context, a *API, q search.Query, run func(context.Context, search.Query) (search.Result[R], error), thing func(*R) batchop.Item) ([]batchop.Item, string, error) {
	q.Page.Limit = itemsAtOnce
	page, things, err := found(ctx, a, q, run, thing)
	if err != nil || len(things) < itemsAtOnce {
		return things, "", err
	}
	return things, page.EndCursor.Value(), nil
}

// instancesFor finds process instances that also meet what the operation needs.
func (a *API) instancesFor(needs ...search.Condition) finder {
	return func(ctx context.Context, q search.Query, newest int64) ([]batchop.Item, string, error) {
		q.Conditions = append(q.Conditions[:len(q.Conditions):len(q.Conditions)], needs...)
		if newest != 0 {
			q.Conditions = append(q.Conditions, search.Condition{Field: "startDate", Op: search.Lte, Values: []any{newest}})
		}
		q.Sort = []search.SortField{{Field: "startDate"}} // as indexes have them: a page costs the same wherever it begins
		return thingsOf(ctx, a, q, a.view(ctx).ProcessInstances, func(r *record.ProcessInstance) batchop.Item {
			return batchop.Item{Key: r.Key, ProcessInstance: r.Key, RootInstance: r.RootKey, TenantID: r.TenantID, DefinitionID: r.Definition.ID}
		})
	}
}

// newestStart is when the newest process instance began. Clocks can be pinned, so that may be later than now.
func (a *API) newestStart(ctx context.Context) (int64, error) {
	found, err := a.everything.ProcessInstances(ctx, search.Query{Sort: []search.SortField{{Field: "startDate", Desc: true}}, Page: search.Page{Limit: 1}})
	if err != nil || len(found.Items) == 0 {
		return 0, err
	}
	return found.Items[0].StartedAt, nil
}

// evaluations finds decision instances.
func (a *API) evaluations(ctx context.Context, q search.Query, _ int64) ([]batchop.Item, string, error) {
	return thingsOf(ctx, a, q, a.view(ctx).DecisionInstances, func(r *record.DecisionInstance) batchop.Item {
		return batchop.Item{Key: r.Key, ProcessInstance: r.ProcessInstanceKey, RootInstance: r.RootProcessInstance, TenantID: r.TenantID, DefinitionID: r.DefinitionID}
	})
}

// incidentsOf finds the active incidents of process instances.
func (a *API) incidentsOf(instances finder) finder {
	return func(ctx context.Context, q search.Query, newest int64) ([]batchop.Item, string, error) {
		in, end, err := instances(ctx, q, newest)
		if err != nil || len(in) == 0 {
			return nil, end, err
		}
		ctx, cancel := context.WithTimeout(ctx, a.o.RequestTimeout)
		defer cancel()
		var keys []any
		for _, t := range in {
			keys = append(keys, t.Key)
		}
		of := search.Query{Conditions: []search.Condition{is("state", "ACTIVE"), {Field: "processInstanceKey", Op: search.In, Values: keys}}, Page: search.Page{Limit: itemsAtOnce}}
		var things []batchop.Item
		for {
			result, err := a.view(ctx).Incidents(ctx, of)
			if err != nil {
				return nil, "", searchProblem(err)
			}
			for _, r := range result.Items {
				things = append(things, batchop.Item{Key: r.Key, ProcessInstance: r.ProcessInstance, RootInstance: r.RootInstance, TenantID: r.TenantID, DefinitionID: r.DefinitionID})
			}
			if len(result.Items) < itemsAtOnce {
				return things, end, nil
			}
			of.Page.After = result.End
		}
	}
}
