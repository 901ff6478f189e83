package search

import (
	"context"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// The store alternates between 10 instances of one process and 20 of another. The total of each search must match the
// process on its page.
func TestPageAndTotalSeeTheSameState(t *testing.T) {
	v := project(t)
	store := v.reader.store
	ctx := context.Background()
	change := func(position int64) error {
		var batch []record.Record
		for i := range int64(30) {
			ten := i < 10
			key := 1000 + i
			if ten != (position%2 == 0) {
				batch = append(batch, &record.Deletion{Of: record.KindProcessInstance, Key: key},
					&record.Deletion{Of: record.KindVariable, Key: key + 100})
				continue
			}
			id := map[bool]string{true: "ten", false: "twenty"}[ten]
			batch = append(batch, &record.ProcessInstance{
				Key:        key,
				RootKey:    key,
				State:      "ACTIVE",
				Definition: record.Definition{Key: 1 + i/10, ID: id},
			},
				&record.Variable{
					Key:             key + 100,
					Name:            id,
					Value:           []byte("1"),
					ProcessInstance: key,
					ScopeKey:        key,
					DefinitionKey:   1 + i/10,
					DefinitionID:    id,
				})
		}
		if err := store.Feed(projection.Batch{Partition: 1, Position: position, Records: batch}); err != nil {
			return err
		}
		return store.Wait(ctx, 1, position)
	}
	if err := change(2); err != nil {
		t.Fatal(err)
	}
	stop, stopped := make(chan struct{}), make(chan error)
	go func() {
		for position := int64(3); ; position++ {
			select {
			case <-stop:
				stopped <- nil
				return
			default:
			}
			if err := change(position); err != nil {
				stopped <- err
				return
			}
		}
	}()
	totals := map[string]int64{"ten": 10, "twenty": 20}
	for range 500 {
		instances, err := v.ProcessInstances(ctx, Query{Page: Page{Limit: 5}})
		if err != nil || len(instances.Items) != 5 || instances.Total != totals[instances.Items[0].Definition.ID] {
			t.Errorf("%d instances of %+v, %v", instances.Total, instances.Items, err)
			break
		}
		variables, err := v.Variables(ctx, Query{Page: Page{Limit: 5}})
		if err != nil || len(variables.Items) != 5 || variables.Total != totals[variables.Items[0].Name] {
			t.Errorf("%d variables like %+v, %v", variables.Total, variables.Items, err)
			break
		}
	}
	close(stop)
	if err := <-stopped; err != nil {
		t.Error(err)
	}
}
