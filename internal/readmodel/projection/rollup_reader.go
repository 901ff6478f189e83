package projection

import (
	"database/sql"
	"fmt"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// RollupReader reads up-to-date rollups. It does not check permissions.
type RollupReader struct {
	Store *Store
	// Query runs a statement. All statements must see the same snapshot.
	Query func(query string, args []any, visit RowVisitor) error
	// Budget limits the time that Each spends on stale rollups.
	Budget time.Duration
}

// BacklogError means that a reader cannot compute the stale rollups in time. The caller should pass Definitions to
// CatchUpRollups on all nodes, and retry.
type BacklogError struct {
	Definitions []int64
	Remaining   int // stale rollups
}

func (e *BacklogError) Error() string {
	return fmt.Sprintf("the server is summarizing finished instances; summaries remaining: %d", e.Remaining)
}

// exceedsBudget reports whether Each should give up after computing done of total stale rollups. For a large backlog
// it extrapolates from a fraction of the budget, so that a request which cannot succeed wastes little time.
func (r RollupReader) exceedsBudget(elapsed time.Duration, done, total int) bool {
	const largeBacklog, sampleDivisor = 32, 25
	if total > largeBacklog && elapsed > r.Budget/sampleDivisor {
		elapsed = elapsed * time.Duration(total) / time.Duration(done)
	}
	return elapsed >= r.Budget
}

// Each calls visit for the rollups of the definitions, given by number, whose instances may overlap a period. A rollup
// is valid only during the call.
func (r RollupReader) Each(definitions []int64, period analytics.Range, visit func(*analytics.Rollup) error) error {
	stale, list := staleRollups{}, sqlite.EncodeList(definitions)
	err := r.Query("SELECT definition, block, last_change FROM stale_rollup WHERE definition"+sqlite.InList,
		[]any{list}, stale.addRow)
	if err != nil {
		return err
	}
	start, done := time.Now(), 0
	for id := range stale {
		rollup, err := r.compute(id)
		done++
		isComplete := err == nil && done == len(stale)
		if !isComplete && r.exceedsBudget(time.Since(start), done, len(stale)) { // also if compute timed out
			return &BacklogError{definitions, len(stale)}
		}
		if err == nil && rollup.LastEnd >= period.From && rollup.FirstStart < period.To {
			err = visit(rollup)
		}
		if err != nil {
			return err
		}
	}
	const query = "SELECT definition, block, data FROM analytics_rollup WHERE definition" + sqlite.InList +
		" AND last_end >= ? AND first_start < ?"
	return r.Query(query, []any{list, period.From, period.To}, func(scan func(...any) error) error {
		var id rollupID
		var data sql.RawBytes
		err := scan(&id.definition, &id.block, &data)
		if _, isStale := stale[id]; err != nil || isStale {
			return err
		}
		rollup, err := analytics.Decode(data)
		if err != nil {
			return err
		}
		return visit(rollup)
	})
}

// compute returns the current contents of a stale rollup. Finished instances do not change, so it reads the details
// of only those that the stored rollup lacks.
func (r RollupReader) compute(id rollupID) (*analytics.Rollup, error) {
	var data []byte
	if err := r.Query("SELECT data FROM analytics_rollup"+whereRollup, id.args(), scanInto(&data)); err != nil {
		return nil, err
	}
	stored, err := analytics.Decode(data)
	if err != nil {
		return nil, err
	}
	var instances []analytics.Instance
	var i analytics.Instance
	var state int64
	err = r.forEach("SELECT key, started_at, ended_at, ifnull(state,0) FROM process_instance"+
		sqlite.UseIndex("process_instance_definition")+
		" WHERE definition > 0 AND definition = ? AND key >= ? AND key < ? AND ended_at IS NOT NULL",
		[]any{id.definition, id.block << BlockBits, (id.block + 1) << BlockBits},
		[]any{&i.Key, &i.StartedAt, &i.EndedAt, &state}, func() error {
			i.IsCanceled = state != TextCompleted
			instances = append(instances, i)
			return nil
		})
	if err != nil {
		return nil, err
	}
	builder, missing, err := analytics.NewBuilder(instances, stored)
	if err == nil && len(missing) > 0 {
		err = summaryLoader{RollupReader: r, builder: builder, dict: r.Store.Dictionary(), keys: missing}.load()
	}
	return builder.Build(), err
}

// forEach scans each row of a query into dest and then calls visit.
func (r RollupReader) forEach(query string, args, dest []any, visit func() error) error {
	return r.Query(query, args, func(scan func(...any) error) error {
		if err := scan(dest...); err != nil {
			return err
		}
		return visit()
	})
}
