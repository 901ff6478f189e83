package examples_test

import (
	"testing"
	"time"

	"github.com/tutti-io/tutti/tuttitest"
)

func TestRejectedOrderIsNotShipped(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("approval.bpmn")
	stock := c.OnJob("check-stock").Completes(nil)
	ship := c.OnJob("ship-order").Completes(tuttitest.Vars{"trackingNumber": "B-17"})

	order := c.Start("order-approval", tuttitest.Vars{"orderId": "A-17", "amount": 5000})
	stock.WasCalled(1).WasCalledWith("orderId", "A-17")
	order.WaitsOnlyAt("approve-order").Task("approve-order").HasCandidateGroups("sales").IsDueAt(
		c.Now().Add(48 * time.Hour))

	order.Task("approve-order").Complete(tuttitest.Vars{"approved": false})
	order.IsCompleted().PassedInOrder("approve-order", "order-refused").NeverReached("ship-order")
	ship.WasCalled(0)
}
