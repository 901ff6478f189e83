package search

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/sqlite"
)

// Statistics computes aggregates over the rows that a view's caller may read.
type Statistics struct{ view *View }

// Statistics returns the aggregate queries of the view.
func (v *View) Statistics() Statistics { return Statistics{v} }

// SequenceFlows returns the distinct IDs of the sequence flows that a process instance took, in order of first use.
func (v *View) SequenceFlows(ctx context.Context, i *record.ProcessInstance) (flows []string, err error) {
	var b builder
	b.WriteString("SELECT w.value FROM (SELECT flows, min(ended_at) AS first, min(key) AS key FROM element_instance " +
		"WHERE process_instance = ")
	b.param(i.Key)
	b.WriteString(" AND flows IS NOT NULL GROUP BY flows) x CROSS JOIN text w ON w.id = x.flows" +
		" ORDER BY x.first NULLS FIRST, x.key")
	err = v.rows(ctx, projection.Search, "reading sequence flows", &b, func(scan func(...any) error) error {
		var ids string
		err := scan(&ids)
		for id := range strings.FieldsSeq(ids) {
			if !slices.Contains(flows, id) {
				flows = append(flows, id)
			}
		}
		return err
	})
	return flows, err
}

// DefinitionCount holds the active process instances and message subscriptions of a process definition.
type DefinitionCount struct {
	Definition       record.Definition
	TenantID         string
	Versions         int64 // the number of versions included
	WithIncident     int64
	WithoutIncident  int64
	Subscriptions    int64 // open message subscriptions
	WithSubscription int64 // process instances with an open subscription
}

// ActiveByProcess counts active process instances by process ID and tenant. Definition is the latest version.
func (st Statistics) ActiveByProcess(ctx context.Context) ([]DefinitionCount, error) {
	versions, err := st.ActiveByVersion(ctx)
	var counts []DefinitionCount
	for _, c := range versions { // the versions of a process are adjacent and ascending
		if n := len(counts); n > 0 && counts[n-1].Definition.ID == c.Definition.ID && counts[n-1].TenantID == c.TenantID {
			c.Versions += counts[n-1].Versions
			c.WithIncident += counts[n-1].WithIncident
			c.WithoutIncident += counts[n-1].WithoutIncident
			counts = counts[:n-1]
		}
		counts = append(counts, c)
	}
	return counts, err
}

// ActiveByVersion counts active process instances by definition, sorted by process ID, tenant and version. It includes
// definitions without active instances.
func (st Statistics) ActiveByVersion(ctx context.Context) ([]DefinitionCount, error) {
	pc := st.view.newPlanContext()
	where := builder{planContext: &pc}
	if err := definitionsWithReadableInstances.writeWhere(&where, Query{}, nil); err != nil {
		return nil, err
	}
	b := builder{args: where.args}
	// one row is faster than thousands
	b.WriteString("SELECT " + sqlite.AggregateIntegers("t.key") + " FROM process_definition t" + where.String())
	var keys []int64
	err := st.view.rows(ctx, projection.Search, "counting process instances", &b, func(scan func(...any) error) error {
		return scan((*sqlite.IntegerList)(&keys))
	})
	if err != nil {
		return nil, err
	}
	dict, numbers := st.view.dict(), keys[:0]
	for _, key := range keys {
		if n := dict.DefinitionNumber(key); n != 0 { // otherwise another node has just added the definition
			numbers = append(numbers, n)
		}
	}
	byNumber, err := readCounters(ctx, st.view, counterSet{projection.ByDefinition, numbers})
	counts := make([]DefinitionCount, len(numbers))
	for i, n := range numbers {
		count := byNumber[n]
		counts[i] = DefinitionCount{
			Definition:      dict.Definition(n),
			TenantID:        dict.Process(dict.ProcessOf(n)).Tenant,
			Versions:        1,
			WithIncident:    count.Failed,
			WithoutIncident: count.Active,
		}
	}
	slices.SortFunc(counts, func(a, b DefinitionCount) int {
		return cmp.Or(cmp.Compare(a.Definition.ID, b.Definition.ID), cmp.Compare(a.TenantID, b.TenantID),
			cmp.Compare(a.Definition.Version, b.Definition.Version))
	})
	return counts, err
}

// definitionsWithReadableInstances selects the process definitions whose instances the caller may read.
var definitionsWithReadableInstances = newEntity("process definitions", projection.ProcessDefinitions,
	byProcess(ReadProcessInstance))

// openSubscriptions selects the message subscriptions that wait for a message.
var openSubscriptions = func() *entity[record.MessageSubscription] {
	open := *messageSubscriptions
	open.baseCondition = fmt.Sprintf("t.key IN (SELECT key FROM message_subscription WHERE state = %d "+
		"UNION ALL SELECT key FROM message_subscription WHERE correlated_open = 1)", projection.TextCreated)
	return &open
}()

// SubscriptionsByDefinition counts the matching open message subscriptions by definition and tenant.
func (st Statistics) SubscriptionsByDefinition(ctx context.Context, q Query) (counts []DefinitionCount, err error) {
	err = aggregate(ctx, st.view, openSubscriptions, q, "SELECT e.definition, t.process, count(*), count(DISTINCT "+
		"t.process_instance) FROM message_subscription t CROSS JOIN element e ON e.id = t.element",
		" GROUP BY e.definition, t.process ORDER BY e.definition, t.process", func(scan func(...any) error) error {
			var c DefinitionCount
			var definition, process int64
			err := scan(&definition, &process, &c.Subscriptions, &c.WithSubscription)
			c.Definition, c.TenantID = st.view.dict().Definition(definition), st.view.dict().Process(process).Tenant
			counts = append(counts, c)
			return err
		})
	return counts, err
}

// ErrorCount is the number of process instances that have an active incident with a given message.
type ErrorCount struct {
	Hash       int32
	Message    string
	Definition record.Definition // set only by ErrorsByDefinition
	TenantID   string            // set only by ErrorsByDefinition
	Instances  int64
}

// activeIncidents is the query for all active incidents.
var activeIncidents = Query{Conditions: []Condition{{Field: "state", Op: Eq, Values: []any{"ACTIVE"}}}}

// Errors counts process instances by the message of their active incidents, most first.
func (st Statistics) Errors(ctx context.Context) (counts []ErrorCount, err error) {
	// Different messages can have the same hash, so the message must come from an incident that the caller may read.
	err = aggregate(ctx, st.view, incidents, activeIncidents, "SELECT g.hash, ifnull(m.message,''), g.n FROM "+
		"(SELECT t.hash, min(t.key) AS first, count(DISTINCT t.process_instance) AS n FROM incident t",
		" GROUP BY t.hash) g CROSS JOIN incident m ON m.key = g.first ORDER BY 3 DESC, 2",
		func(scan func(...any) error) error {
			var c ErrorCount
			err := scan(&c.Hash, &c.Message, &c.Instances)
			counts = append(counts, c)
			return err
		})
	return counts, err
}

// ErrorsByDefinition counts process instances that have an active incident with a message of that hash, by definition.
func (st Statistics) ErrorsByDefinition(ctx context.Context, hash int32) (counts []ErrorCount, err error) {
	err = aggregate(ctx, st.view, incidents, activeIncidents, "SELECT e.definition, t.process, count(DISTINCT "+
		"t.process_instance) AS n FROM incident t CROSS JOIN element e ON e.id = t.element",
		fmt.Sprintf(" AND t.hash = %d GROUP BY e.definition, t.process ORDER BY n DESC, e.definition", hash),
		func(scan func(...any) error) error {
			c := ErrorCount{Hash: hash}
			var definition, process int64
			err := scan(&definition, &process, &c.Instances)
			c.Definition, c.TenantID = st.view.dict().Definition(definition), st.view.dict().Process(process).Tenant
			counts = append(counts, c)
			return err
		})
	return counts, err
}

// aggregate runs the statement that consists of prefix, the query's authorized WHERE clause, and suffix.
func aggregate[T any](
	ctx context.Context, v *View, e *entity[T], q Query, prefix, suffix string, visit func(scan func(...any) error) error,
) error {
	if err := q.validate(); err != nil {
		return err
	}
	pc := v.newPlanContext()
	pc.rows, pc.order = MaxTotal, anyOrder
	where := builder{planContext: &pc}
	if err := e.writeWhere(&where, q, nil); err != nil {
		return err
	}
	b := builder{args: where.args}
	b.WriteString(prefix + where.String() + suffix)
	return v.rows(ctx, e.queryClass(q), "counting "+e.name, &b, visit)
}
