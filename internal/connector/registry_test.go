package connector_test

import (
	"testing"

	"github.com/tutti-io/tutti/client"
)

func TestDeletingADefinitionUpdatesWebhooks(t *testing.T) {
	w := open(t, nil)
	o := w.webhookClient(t)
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
	w.deployWebhook("order", "inbound.context = old")
	w.deployWebhook("order", "inbound.context = new")
	w.deployWebhook("other", "inbound.context = other")
	o.expect("POST new", "", "200")
	deleteLatestOrder()
	o.expect("POST old", "", "200")
	o.expect("POST new", "", "404")
	deleteLatestOrder()
	o.expect("POST old", "", "404")
	o.expect("POST other", "", "200")
}
