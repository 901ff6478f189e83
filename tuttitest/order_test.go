package tuttitest_test

import (
	"slices"
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// shop returns a cluster with the order process and its mocks.
func shop(t testing.TB) (c *tuttitest.Cluster, charge *tuttitest.JobMock) {
	c = tuttitest.New(t, tuttitest.At(time.Date(2026, 3, 2, 9, 0, 0, 0, time.UTC)))
	c.Deploy("testdata/order.bpmn")
	c.OnDecision("discount").Computes("if amount > 100 then 0.1 else 0")
	c.OnProcess("shipping").Completes(tuttitest.Vars{"carrier": "bike"})
	return c, c.OnJob("charge").Completes(tuttitest.Vars{"paid": true})
}

func TestSmallOrderNeedsNoApproval(t *testing.T) {
	c, charge := shop(t)
	order := c.Start("order", tuttitest.Vars{"orderId": "A-17", "amount": 50})
	order.WaitsOnlyAt("parcel").WaitsForMessage("parcel arrived", "A-17").HasVariables(tuttitest.Vars{"paid": true,
		"carrier": "bike"})
	charge.WasCalled(1).WasCalledWith("toPay", 50)
	c.Publish("parcel arrived", "A-17", tuttitest.Vars{"signedBy": "Kim"})
	order.IsCompleted().PassedInOrder("ordered", "discount", "charge", "ship", "parcel", "delivered").NeverReached(
		"approve", "unpaid").
		HasVariable("signedBy", "Kim").HasNoVariable("toPay").HasNoIncident()
	order.Called("shipping").IsCompleted()
	order.Decision("discount").HasResult(0)
}

func TestLargeOrderIsApproved(t *testing.T) {
	c, charge := shop(t)
	order := c.Start("order", tuttitest.Vars{"orderId": "A-18", "amount": 5000})
	charge.WasCalledWith("toPay", 4500)
	task := order.WaitsOnlyAt("approve").Task("approve")
	task.IsOpen().HasName("Approve the order").HasPriority(70).HasCandidateGroups("sales", "finance").HasCandidateUsers(
		"kim").IsAssignedTo("").
		IsDueAt(c.Now().Add(48 * time.Hour)).HasFollowUpDate(c.Now().Add(24 * time.Hour))
	task.Assign("kim").IsAssignedTo("kim").Complete(tuttitest.Vars{"approved": true})
	task.IsCompleted()
	order.WaitsAt("parcel").Passed("approve", "ship").HasVariable("approved", true)
}

func TestApprovalTimesOut(t *testing.T) {
	c, _ := shop(t)
	order := c.Start("order", tuttitest.Vars{"orderId": "A-19", "amount": 5000})
	c.Advance(47 * time.Hour)
	order.IsActive().Task("approve").IsOpen()
	c.Advance(time.Hour)
	order.IsCompleted().HasTerminatedElements("approve").PassedInOrder("late", "cancelled").NeverReached("ship").Task(
		"approve").IsCanceled()
}

func TestPaymentIsDeclined(t *testing.T) {
	c, _ := shop(t)
	c.OnJob("charge").Throws("declined", nil)
	c.Start("order", tuttitest.Vars{"orderId": "A-20", "amount": 50}).IsCompleted().Passed("refused", "unpaid").
		HasTerminatedElements("charge")
}

func TestFailedPaymentRaisesIncident(t *testing.T) {
	c, _ := shop(t)
	charge := c.OnJob("charge").Fails("no answer").Fails("still no answer").Completes(tuttitest.Vars{"paid": true})
	order := c.Start("order", tuttitest.Vars{"orderId": "A-21", "amount": 50})
	charge.WasCalled(2)
	order.WaitsOnlyAt("charge").HasIncidentAt("charge").HasType(client.IncidentErrorTypeJobNoRetries).MessageContains(
		"still no answer").Resolve()
	order.WaitsOnlyAt("parcel").HasNoIncident()
	charge.WasCalled(3)
}

func TestManualJobCompletion(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/order.bpmn")
	c.OnDecision("discount").Returns(0.25)
	order := c.Start("order", tuttitest.Vars{"orderId": "A-22", "amount": 50}).WaitsOnlyAt("charge")
	order.Element("charge").HasVariable("toPay", 37.5)
	job := order.Job("charge").HasType("charge").HasHeader("currency", "EUR").HasRetries(2)
	order.Suspend().IsSuspended().WaitsOnlyAt("charge").Resume().IsActive()
	job.Fail("a first try")
	order.Job("charge").HasRetries(1).Complete(tuttitest.Vars{"paid": true})
	order.HasIncidentAt("ship").HasType(client.IncidentErrorTypeCalledElementError)
	order.Cancel()
	order.IsTerminated().HasTerminatedElements("ship")
}

// BenchmarkProcessTests runs whole tests, as many at once as there are processors. A small one deploys a model with one
// service task and runs an instance through it. A large one deploys three models, goes through a decision, a job, a
// user task, a called process and a message, moves the clock, and asserts ten things.
func BenchmarkProcessTests(b *testing.B) {
	for name, test := range map[string]func(testing.TB){"small": smallTest, "large": largeTest} {
		b.Run(name, func(b *testing.B) {
			b.RunParallel(func(pb *testing.PB) {
				for pb.Next() {
					runWithCleanup(b, test)
				}
			})
			b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "tests/s")
		})
	}
}

// benchmarkT collects the cleanup functions of one benchmark iteration.
type benchmarkT struct {
	testing.TB
	cleanups []func()
}

func (o *benchmarkT) Cleanup(f func()) { o.cleanups = append(o.cleanups, f) }

func runWithCleanup(b *testing.B, test func(testing.TB)) {
	t := &benchmarkT{TB: b}
	defer func() {
		for _, f := range slices.Backward(t.cleanups) {
			f()
		}
	}()
	test(t)
}

func smallTest(t testing.TB) {
	c := tuttitest.New(t)
	c.Deploy("../examples/order.bpmn")
	c.OnJob("check-stock").Completes(tuttitest.Vars{"inStock": true})
	ship := c.OnJob("ship-order").Completes(tuttitest.Vars{"parcel": 17})
	order := c.Start("order", tuttitest.Vars{"orderId": "A-17"})
	order.IsCompleted().Passed("check-stock", "ship-order").HasVariable("parcel", 17)
	ship.WasCalled(1)
}

func largeTest(t testing.TB) {
	c, charge := shop(t)
	order := c.Start("order", tuttitest.Vars{"orderId": "A-18", "amount": 5000})
	order.WaitsOnlyAt("approve").Task("approve").IsOpen().Complete(nil)
	charge.WasCalled(1).WasCalledWith("toPay", 4500)
	c.Advance(time.Hour)
	c.Publish("parcel arrived", "A-18", nil)
	order.IsCompleted().PassedInOrder("charge", "approve", "ship", "delivered").HasVariable("paid", true).HasNoIncident()
}
