package connector_test

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/client"
)

func TestDeletionIsNoticedAmongMoreDefinitionsThanASearchCounts(t *testing.T) {
	w := open(t, nil)
	o := w.outside(t)
	w.begins("order", "inbound.context = old")
	w.begins("order", "inbound.context = new")
	latest, err := w.Client().SearchProcessDefinitions(t.Context(), client.ProcessDefinitionSearchQuery{
		Filter: client.ProcessDefinitionFilter{IsLatestVersion: client.Some(true)}})
	if err != nil {
		t.Fatal(err)
	}
	for version := range 101 {
		model := fmt.Sprintf(`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" id="v%d">`, version)
		for i := range 100 {
			model += fmt.Sprintf(`<process id="p%d" isExecutable="true"><startEvent id="s%d"/></process>`, i, i)
		}
		resources := []client.File{client.FileOf("many.bpmn", []byte(model+"</definitions>"))}
		_, err := w.Client().CreateDeployment(t.Context(), client.CreateDeploymentRequest{Resources: resources})
		if err != nil {
			t.Fatal(err)
		}
	}
	o.sends("POST new", "", "200")
	key := client.ResourceKey(latest.Items[0].ProcessDefinitionKey)
	if _, err := w.Client().DeleteResource(t.Context(), key, client.DeleteResourceRequest{}); err != nil {
		t.Fatal(err)
	}
	o.sends("POST old", "", "200")
	o.sends("POST new", "", "404")
}
