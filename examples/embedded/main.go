// Command embedded runs an in-process cluster, executes an example process and prints its result.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http/httptest"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/examples"
)

func run(ctx context.Context) (err error) {
	cluster, err := tutti.Open(tutti.Options{}) // in memory; Options.Data sets a persistent data directory
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, cluster.Close(ctx)) }()
	server := httptest.NewServer(cluster.Handler()) // or http.ListenAndServe("127.0.0.1:8080", cluster.Handler())
	defer server.Close()

	c, err := client.New(client.WithAddress(server.URL))
	if err != nil {
		return err
	}
	defer c.Close()
	_, err = c.CreateDeployment(ctx, client.CreateDeploymentRequest{
		Resources: []client.File{client.FileIn(examples.Files, "order.bpmn")},
	})
	if err != nil {
		return err
	}
	for _, job := range []string{"check-stock", "ship-order"} {
		done := func(context.Context, *client.Job) (client.Object, error) {
			return client.Vars(map[string]any{job: "done"}), nil
		}
		if err := c.NewWorker(job, done).Start(ctx); err != nil {
			return err
		}
	}
	order, err := c.CreateProcessInstance(ctx, client.ProcessInstanceCreationInstructionByID{
		ProcessDefinitionID: "order", Variables: client.Vars(map[string]any{"orderId": "A-17"}), AwaitCompletion: true,
	})
	if err != nil {
		return err
	}
	fmt.Println("The order ended with", order.Variables)
	return nil
}

func main() {
	if err := run(context.Background()); err != nil {
		log.Fatal(err)
	}
}
