package search

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/analytics"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

const claimsStart = 20_000 * int64(day)

// claim is an instance of the process: start, rate (a decision), review (a user task), gateway, then paid or rejected.
type claim struct {
	record.ProcessInstance
	region                  string
	isRejected, hadIncident bool
}

// newClaims spreads claims over 30 days, two versions and two tenants. Those from the south take nine times as long.
func newClaims(count int64) []claim {
	random, claims := rand.New(rand.NewPCG(1, 2)), make([]claim, count)
	for n := range count {
		key, version := firstKey+100+20*n, 1+2*n/count
		c := claim{region: []string{"north", "east", "south", "west", "center"}[random.IntN(5)],
			isRejected: random.IntN(4) == 0, hadIncident: random.IntN(20) == 0}
		c.ProcessInstance = record.ProcessInstance{Key: key, RootKey: key, State: "COMPLETED", TenantID: "a",
			Definition: record.Definition{Key: firstKey + version, ID: "claim", Version: int32(version)},
			StartedAt:  claimsStart + 30*day*n/count}
		duration := 4 * (500_000 + random.Int64N(2_000_000))
		if c.region == "south" {
			duration *= 9
		}
		switch c.EndedAt = c.StartedAt + duration; n % 50 {
		case 7:
			c.State, c.EndedAt, c.HasIncident = "ACTIVE", 0, c.hadIncident
		case 8:
			c.State = "TERMINATED"
		case 9:
			c.TenantID, c.Definition.Key = "b", c.Definition.Key+10
		}
		claims[n] = c
	}
	return claims
}

// records returns the rows of a claim. Its task is unassigned for a quarter of the time, and due after a day.
func (c claim) records() []record.Record {
	out, d := []record.Record{&c.ProcessInstance}, c.Definition
	nextKey := func() int64 { return c.Key + int64(len(out)) }
	element := func(id, kind, state, flows string, from, to int64) {
		out = append(out, &record.ElementInstance{Key: nextKey(), DefinitionKey: d.Key, DefinitionID: d.ID,
			ProcessInstance: c.Key, ScopeKey: c.Key, TenantID: c.TenantID, ElementID: id, Type: kind, State: state,
			Flows: flows, StartedAt: from, EndedAt: to})
	}
	variable := func(name, value string) {
		out = append(out, &record.Variable{Key: nextKey(), DefinitionKey: d.Key, DefinitionID: d.ID,
			ProcessInstance: c.Key, ScopeKey: c.Key, TenantID: c.TenantID, Name: name, Value: []byte(value)})
	}
	end, rule := "paid", record.DecisionRule{ID: "accept", Index: 1}
	if c.isRejected {
		end, rule = "rejected", record.DecisionRule{ID: "reject", Index: 2}
	}
	variable("region", `"`+c.region+`"`)
	variable("approved", fmt.Sprint(!c.isRejected))
	variable("number", fmt.Sprint(c.Key))
	element("start", "START_EVENT", "COMPLETED", "to-rate", c.StartedAt, c.StartedAt)
	element("rate", "BUSINESS_RULE_TASK", "COMPLETED", "to-review", c.StartedAt, c.StartedAt+3)
	out = append(out, &record.DecisionInstance{Key: nextKey(), ProcessInstanceKey: c.Key, TenantID: c.TenantID,
		DefinitionID: "risk", DefinitionType: "DECISION_TABLE", State: "EVALUATED", Rules: []record.DecisionRule{rule}})
	if c.hadIncident {
		incident := &record.Incident{Key: nextKey(), DefinitionKey: d.Key, DefinitionID: d.ID, ProcessInstance: c.Key,
			TenantID: c.TenantID, ElementID: "review", ErrorType: "UNKNOWN", State: "ACTIVE", CreatedAt: c.StartedAt}
		if out = append(out, incident); !c.HasIncident {
			incident.State, incident.ResolvedAt = "RESOLVED", c.StartedAt+200
		}
	}
	if c.State != "COMPLETED" {
		element("review", "USER_TASK", c.State, "", c.StartedAt, c.EndedAt)
		return out
	}
	element("review", "USER_TASK", c.State, "to-gateway", c.StartedAt, c.EndedAt)
	element("gateway", "EXCLUSIVE_GATEWAY", c.State, "to-"+end, c.EndedAt, c.EndedAt)
	element(end, "END_EVENT", c.State, "", c.EndedAt, c.EndedAt)
	return append(out, &record.UserTask{Key: nextKey(), DefinitionKey: d.Key, DefinitionID: d.ID, ProcessInstance: c.Key,
		TenantID: c.TenantID, ElementID: "review", State: c.State, Assignee: "ada", CandidateGroups: []string{c.region},
		CreatedAt: c.StartedAt, AssignedAt: c.StartedAt + (c.EndedAt-c.StartedAt)/4, CompletedAt: c.EndedAt,
		DueDate: time.UnixMilli(c.StartedAt + day).UTC().Format(time.RFC3339Nano)})
}

func claimRecords(claims []claim) (records []record.Record) {
	for _, c := range claims {
		records = append(records, c.records()...)
	}
	return records
}

// claimDays returns the options for a range of days.
func claimDays(from, to int64) analytics.Options {
	o := analytics.Options{Target: day / 12, Now: claimsStart + 40*day, ShowAssignees: true}
	for n := from; n <= to; n++ {
		o.Bounds = append(o.Bounds, claimsStart+n*day)
	}
	return o
}

func requireNoError(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func writeRecords(t testing.TB, s *projection.Store, records ...record.Record) {
	position := s.Position(1) + 1
	requireNoError(t, s.Feed(projection.Batch{Partition: 1, Position: position, Records: records}))
	requireNoError(t, s.Wait(t.Context(), 1, position))
}

func updateRollups(t testing.TB, s *projection.Store) {
	for hasMore, err := true, error(nil); hasMore; requireNoError(t, err) {
		hasMore, err = s.UpdateRollups(t.Context())
	}
}
