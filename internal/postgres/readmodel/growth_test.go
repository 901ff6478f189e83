//go:build integration

package readmodel_test

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/postgres/readmodel/readmodeltest"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

func TestJobTypesDoNotGrowTheDictionary(t *testing.T) {
	url := readmodeltest.URL(t)
	n := connect(t, url, 1)
	n.write(1, 1, &record.Job{Key: 1, State: "CREATED", Type: "first"})
	const size = "SELECT version, (SELECT count(*) FROM tutti.text) FROM tutti.dictionary"
	before := queryText(t, url, size)
	types := []string{"order-1", "007", "7", awkwardText + "a", awkwardText + "b", awkwardText[:598], awkwardText[:299]}
	for i, jobType := range types {
		n.write(1, int64(2+i), &record.Job{Key: int64(2 + i), State: "CREATED", Type: jobType})
	}
	if after := queryText(t, url, size); after != before {
		t.Errorf("the dictionary's version and size went from %s to %s", before, after)
	}
	for i, jobType := range types {
		found, err := n.view.Jobs(t.Context(), where("type", search.Eq, jobType))
		if err != nil || len(found.Items) != 1 || found.Items[0].Type != jobType {
			t.Errorf("type %d: %d jobs, %v", i, found.Total, err)
		}
	}
}

func TestVariableNamesOfADefinitionAreBounded(t *testing.T) {
	url := readmodeltest.URL(t)
	n := connect(t, url, 1)
	for batch := range int64(12) {
		var records []record.Record
		for key := batch*1000 + 1; key <= batch*1000+1000; key++ {
			records = append(records,
				&record.Variable{Key: key, DefinitionKey: 1, Name: fmt.Sprint("v", key), Value: []byte("1")})
		}
		n.write(1, batch+1, records...)
	}
	n.write(1, 13, instance(20_000, definition(2), "ACTIVE")...)
	if got := queryText(t, url, "SELECT count(*) FROM tutti.variable_name GROUP BY definition ORDER BY 1"); got !=
		"1; 10000" {
		t.Errorf("names per definition: %s", got)
	}
}
