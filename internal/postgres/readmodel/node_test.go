//go:build integration

package readmodel_test

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

const startedAt = int64(1_767_225_600_123) // 2026-01-01T00:00:00.123Z

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// node is a store with an unrestricted view.
type node struct {
	*projection.Store
	t    testing.TB
	view *search.View
}

func openNode(t testing.TB, options projection.Options, partitions ...int32) node {
	t.Helper()
	options.Linger = -1
	store, err := projection.Open(options)
	check(t, err)
	t.Cleanup(func() { store.Close() })
	n := node{store, t, search.NewReader(store, time.Minute).For(search.FullAccess())}
	for _, partition := range partitions {
		n.acquire(partition)
	}
	return n
}

func connect(t testing.TB, url string, partitions ...int32) node {
	t.Helper()
	return openNode(t, projection.Options{Backend: readmodeltest.Backend(t, url)}, partitions...)
}

func (n node) acquire(partition int32) int64 {
	n.t.Helper()
	position, err := n.Acquire(n.t.Context(), partition)
	check(n.t, err)
	return position
}

func (n node) feed(partition int32, position int64, records ...record.Record) {
	n.t.Helper()
	check(n.t, n.Feed(projection.Batch{Partition: partition, Position: position, Records: records}))
}

// write feeds a batch and waits until it is visible.
func (n node) write(partition int32, position int64, records ...record.Record) {
	n.t.Helper()
	n.feed(partition, position, records...)
	ctx, cancel := context.WithTimeout(n.t.Context(), time.Minute)
	defer cancel()
	if err := n.Wait(ctx, partition, position); err != nil {
		n.t.Fatal(err, n.Err())
	}
}

// expectInstances compares the rows and the counters of the process instances in a state with a number.
func (n node) expectInstances(state string, want int) {
	n.t.Helper()
	check(n.t, n.Refresh(n.t.Context()))
	q := where("state", search.Eq, state)
	q.Page.Limit = search.MaxLimit
	rows, err := n.view.ProcessInstances(n.t.Context(), q)
	check(n.t, err)
	q.Page.CountOnly = true
	counted, err := n.view.ProcessInstances(n.t.Context(), q)
	check(n.t, err)
	if len(rows.Items) != want || counted.Total != int64(want) {
		n.t.Errorf("%s: %d rows and a count of %d, want %d", state, len(rows.Items), counted.Total, want)
	}
}

// expectUsage checks the metric that each call of instance increments. Unlike rows, it shows a batch applied twice.
func (n node) expectUsage(want int64) {
	n.t.Helper()
	usage, _, err := n.view.Statistics().UsageMetrics(n.t.Context(), search.Window{To: 2 * startedAt}, "")
	if err != nil || usage.ProcessInstances != want {
		n.t.Errorf("usage %+v, %v; want %d instances", usage, err, want)
	}
}

func where(field string, op search.Op, values ...any) search.Query {
	return search.Query{Conditions: []search.Condition{{Field: field, Op: op, Values: values}}}
}

func instanceKey(partition int32, number int64) int64 {
	return int64(partition)<<51 + 1<<50 + 10*number
}

// definition returns version 1 of the process "p<number>" in the tenant "t<number>".
func definition(number int64) *record.ProcessDefinition {
	return &record.ProcessDefinition{Key: 1<<51 + number, ID: fmt.Sprint("p", number), Version: 1, State: "ACTIVE",
		TenantID: fmt.Sprint("t", number)}
}

// instance returns the records of a process instance with one user task.
func instance(key int64, d *record.ProcessDefinition, state string) []record.Record {
	endedAt, taskState := int64(0), "CREATED"
	if state != "ACTIVE" {
		endedAt, taskState = startedAt+1500, state
	}
	return []record.Record{
		&record.ProcessInstance{Key: key, RootKey: key, State: state, StartedAt: startedAt, EndedAt: endedAt,
			Definition: record.Definition{Key: d.Key, ID: d.ID, Version: 1}, TenantID: d.TenantID},
		&record.ElementInstance{Key: key + 1, ProcessInstance: key, ElementID: "task", State: state,
			DefinitionKey: d.Key, DefinitionID: d.ID, TenantID: d.TenantID},
		&record.Variable{Key: key + 2, ProcessInstance: key, ScopeKey: key, Name: "amount", Value: []byte("21"),
			DefinitionKey: d.Key, DefinitionID: d.ID, TenantID: d.TenantID},
		&record.UserTask{Key: key + 3, ProcessInstance: key, ElementInstance: key + 1, ElementID: "task", State: taskState,
			CandidateGroups: []string{"sales"}, DefinitionKey: d.Key, DefinitionID: d.ID, TenantID: d.TenantID},
		&record.Metrics{At: startedAt, Usage: []record.UsageMetrics{{TenantID: "a", ProcessInstances: 1}},
			Jobs: []record.JobMetrics{{TenantID: "a", Type: "work", Created: 1}}},
	}
}

func inTransaction(t testing.TB, url string, do func(pgx.Tx) error) error {
	return pgx.BeginTxFunc(t.Context(), readmodeltest.Pool(t, url), pgx.TxOptions{IsoLevel: pgx.RepeatableRead}, do)
}

// queryText runs statements and returns the rows of the last one as "a|b; c|d".
func queryText(t testing.TB, url, query string) string {
	t.Helper()
	conn, err := pgconn.Connect(context.Background(), url)
	check(t, err)
	defer conn.Close(context.Background())
	results, err := conn.Exec(context.Background(), query).ReadAll()
	check(t, err)
	var rows []string
	for _, row := range results[len(results)-1].Rows {
		rows = append(rows, string(bytes.Join(row, []byte("|"))))
	}
	return strings.Join(rows, "; ")
}

func eventually(t testing.TB, what string, condition func() bool) {
	t.Helper()
	ticker := time.NewTicker(10 * time.Millisecond)
	defer ticker.Stop()
	for deadline := time.Now().Add(time.Minute); !condition(); <-ticker.C {
		if time.Now().After(deadline) {
			t.Fatal("timed out waiting until", what)
		}
	}
}
