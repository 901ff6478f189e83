package main

import (
	"context"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/client"
)

func TestWorkerCompletesOrder(t *testing.T) {
	cluster, err := tutti.Open(tutti.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := cluster.Close(context.Background()); err != nil {
			t.Error(err)
		}
	}()
	server := httptest.NewServer(cluster.Handler())
	defer server.Close()
	t.Setenv("CAMUNDA_REST_ADDRESS", server.URL)
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- work(ctx) }()

	c, err := client.New()
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if _, err := c.CreateDeployment(ctx,
		client.CreateDeploymentRequest{Resources: []client.File{client.FileAt("../order.bpmn")}}); err != nil {
		t.Fatal(err)
	}
	done, err := c.CreateProcessInstance(ctx, client.ProcessInstanceCreationInstructionByID{
		ProcessDefinitionID: "order", Variables: client.Vars(map[string]any{"orderId": "A-17"}), AwaitCompletion: true,
	})
	if err != nil || !strings.Contains(done.Variables.String(), `"trackingNumber":"B-A-17"`) {
		t.Errorf("the order ended with %v, %v", done, err)
	}
	stop()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}
