package projection

import (
	"context"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// The test applies random writes, migrations, deletions and restarts, and compares the counters with the rows after
// each step.
func TestCountsEqualTheRows(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	dir := t.TempDir()
	s, err := openStore(t, Options{Dir: dir, Linger: -1})
	if err != nil {
		t.Fatal(err)
	}
	states := []string{"ACTIVE", "ACTIVE", "COMPLETED", "TERMINATED"}
	// migrations per key
	migrated := map[record.Kind]map[int64]int64{record.KindProcessInstance: {}, record.KindElementInstance: {}}
	var position int64
	for step := range 120 {
		var records []record.Record
		definition := func(of record.Kind, key int64) record.Definition { // changes only where the instance is migrated
			if random.IntN(8) == 0 {
				migrated[of][key]++
				records = append(records, &record.Deletion{Of: of, Key: key, Rewrite: true})
			}
			return record.Definition{Key: 1 + (key+migrated[of][key])%5, ID: "order"}
		}
		for range random.IntN(200) {
			key := int64(1+random.IntN(2))<<51 + int64(random.IntN(40*(step+1)))
			state, failed, ended := states[random.IntN(4)], random.IntN(3) == 0, int64(random.IntN(3))*10
			switch random.IntN(5) {
			case 0:
				records = append(records, &record.Deletion{Of: record.KindProcessInstance, Key: key})
			case 1, 2:
				if random.IntN(4) == 0 {
					state = "SUSPENDED"
				}
				d := definition(record.KindProcessInstance, key)
				records = append(records, &record.ProcessInstance{
					Key:         key,
					RootKey:     key,
					Definition:  d,
					TenantID:    []string{"a", "b"}[d.Key%2],
					State:       state,
					HasIncident: failed,
					EndedAt:     ended,
				})
			default:
				d := definition(record.KindElementInstance, key)
				records = append(records, &record.ElementInstance{
					Key:             key,
					ProcessInstance: key + 1,
					DefinitionKey:   d.Key,
					DefinitionID:    d.ID,
					ElementID:       []string{"x", "y"}[key%2],
					State:           state,
					HasIncident:     failed,
				})
			}
		}
		position++
		feed(t, s, 1, position, records...)
		wait(t, s, 1, position)
		if step%20 == 19 {
			if _, err := s.DeleteExpired(context.Background(), int64(random.IntN(20))); err != nil {
				t.Fatal(err)
			}
		}
		if step%30 == 29 {
			if err := s.Close(); err != nil {
				t.Fatal(err)
			}
			if s, err = openStore(t, Options{Dir: dir, Linger: -1}); err != nil {
				t.Fatal(err)
			}
		}
		if step == 70 {
			if err := s.Purge(context.Background()); err != nil {
				t.Fatal(err)
			}
		}
		compareCounts(t, s)
		if t.Failed() {
			t.Fatalf("after step %d", step)
		}
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
}

// All rows are deleted in the transaction that compacts the counters.
func TestCompactionHandlesZeroCounts(t *testing.T) {
	s, err := openStore(t, Options{Linger: -1})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	var inserts, gone []record.Record // the deltas of each exceed half of minCompactionBytes
	for key := int64(1); key <= 2_000; key++ {
		inserts = append(inserts, &record.ElementInstance{
			Key:             key,
			ProcessInstance: 1,
			DefinitionKey:   1,
			DefinitionID:    "p",
			ElementID:       fmt.Sprint("e", key),
			State:           "ACTIVE",
		})
		gone = append(gone, &record.Deletion{Of: record.KindElementInstance, Key: key})
	}
	for position, records := range [][]record.Record{inserts, gone, inserts} {
		feed(t, s, 1, int64(position+1), records...)
		wait(t, s, 1, int64(position+1))
		compareCounts(t, s)
	}
}

func compareCounts(t *testing.T, s *Store) {
	t.Helper()
	for kind, by := range countedBy {
		for _, c := range by {
			want := map[int64]Count{}
			table := tableOf[kind].Table
			rows, err := s.Readers().Query("SELECT " + c.column + `,
				count(*) FILTER (WHERE state NOT IN (2, 3) AND has_incident = 0),
				count(*) FILTER (WHERE state NOT IN (2, 3) AND has_incident = 1),
				count(*) FILTER (WHERE state = 2), count(*) FILTER (WHERE state = 3),
				count(*) FILTER (WHERE state = (SELECT id FROM text WHERE value = 'SUSPENDED')) FROM ` + table + " GROUP BY 1")
			if err != nil {
				t.Fatal(err)
			}
			var all Count
			for rows.Next() {
				var number int64
				var n Count
				if err := rows.Scan(&number, &n.Active, &n.Failed, &n.Completed, &n.Terminated, &n.Suspended); err != nil {
					t.Fatal(err)
				}
				want[number] = n
				all.add(n)
			}
			if err := rows.Close(); err != nil {
				t.Fatal(err)
			}
			want[0] = all
			s.Count(func(counts Counts) {
				for number := range int64(20) {
					if got := counts.Of(c.by, number); got != want[number] {
						t.Errorf("%s %s %d: counted %+v, there are %+v", table, c.column, number, got, want[number])
					}
				}
				if s.IsShared() {
					return
				}
				if last := count(t, s, "SELECT ifnull(max(id), 0) FROM tally"); last != counts.Sequence() {
					t.Errorf("counts are at %d, the file at %d", counts.Sequence(), last)
				}
			})
		}
	}
}
