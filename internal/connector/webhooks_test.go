package connector_test

import (
	"testing"

	"github.com/tutti-io/tutti/client"
)

func TestDeletingADefinitionUpdatesWebhooks(t *testing.T) {
	w := open(t, nil)
	o := w.outside(t)
	deleteLatestOrder := func() {
		latest, err := w.Client().SearchProcessDefinitions(t.Context(), client.ProcessDefinitionSearchQuery{
			Filter: client.ProcessDefinitionFilter{
				ProcessDefinitionID: client.Eq("order"), IsLatestVersion: client.Some(true)}})
		if err != nil {
			t.Fatal(err)
		}
		key := client.ResourceKey(latest.Items[0].ProcessDefinitionKey)
		if _, err := w.Client().DeleteResource(t.Context(), key, client.DeleteResourceRequest{}); err != nil {
			t.Fatal(err)
		}
	}
	w.begins("order", "inbound.context = old")
	w.begins("order", "inbound.context = new")
	w.begins("other", "inbound.context = other")
	o.sends("POST new", "", "200")
	deleteLatestOrder()
	o.sends("POST old", "", "200")
	o.sends("POST new", "", "404")
	deleteLatestOrder()
	o.sends("POST old", "", "404")
	o.sends("POST other", "", "200")
}
