// Command worker processes the jobs of examples/order.bpmn until it is interrupted.
package main

import (
	"context"
	"log"
	"os"
	"os/signal"

	"github.com/tutti-io/tutti/client"
)

// Input and output variables of the job handlers.
type (
	order struct {
		ID string `json:"orderId"`
	}
	stock struct {
		InStock bool `json:"inStock"`
	}
	shipment struct {
		TrackingNumber string `json:"trackingNumber"`
	}
)

func checkStock(_ context.Context, _ *client.Job, o order) (stock, error) {
	log.Printf("order %s: in stock", o.ID)
	return stock{InStock: true}, nil
}

func shipOrder(_ context.Context, _ *client.Job, o order) (shipment, error) {
	log.Printf("order %s: on its way", o.ID)
	return shipment{TrackingNumber: "B-" + o.ID}, nil
}

func work(ctx context.Context) error {
	c, err := client.New() // http://127.0.0.1:8080, unless CAMUNDA_REST_ADDRESS is set
	if err != nil {
		return err
	}
	defer c.Close()
	if err := c.NewWorker("check-stock", client.Typed(checkStock)).Start(ctx); err != nil {
		return err
	}
	return c.NewWorker("ship-order", client.Typed(shipOrder)).Run(ctx)
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := work(ctx); err != nil {
		log.Fatal(err)
	}
}
