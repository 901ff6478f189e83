// Package tuttitest tests processes against a real in-memory cluster, without containers, networking or sleeps.
//
//	func TestOrder(t *testing.T) {
//		c := tuttitest.New(t)
//		c.Deploy("order.bpmn", "discount.dmn")
//		charge := c.OnJob("charge").Completes(tuttitest.Vars{"paid": true})
//
//		order := c.Start("order", tuttitest.Vars{"orderId": "A-17", "amount": 120})
//		order.WaitsAt("approve").HasVariable("paid", true)
//		charge.WasCalled(1).WasCalledWith("amount", 120)
//
//		order.Task("approve").HasCandidateGroups("sales").Complete(tuttitest.Vars{"approved": true})
//		c.Advance(48 * time.Hour)
//		order.IsCompleted().PassedInOrder("charge", "approve", "reminder").NeverReached("refund")
//	}
//
// # Execution and time
//
// [New] returns an empty, isolated cluster, so tests may run in parallel. Before each assertion the cluster runs until
// it is idle, including mocks and workers started on [Cluster.Client]. Assertions therefore never poll. An action that
// creates more than [MaxJobs] jobs or runs for 30 s fails the test.
//
// The clock is frozen until [Cluster.Advance] or [Cluster.SetClock] moves it. Timers then fire in order, each at its
// due time.
//
// # Mocks
//
// [Cluster.OnJob] mocks a job worker, including task listeners and ad-hoc sub-process workers. [Cluster.OnDecision] and
// [Cluster.OnProcess] mock decisions and called processes. Use [Instance.Job] and [Instance.Task] to complete work
// manually.
//
// # Assertions
//
// [Instance], [Element], [Task], [Incident], [Decision] and [JobMock] have chainable assertions. A failed assertion
// prints the instance's path, active elements, incidents and variables, and the test continues. A failed lookup stops
// the test.
//
// # Coverage
//
// [Main] reports uncovered elements and sequence flows and can enforce a minimum. Set TUTTI_COVERAGE to a directory to
// get a report with diagrams.
//
// # Concurrency
//
// Use a Cluster only on its test's goroutine. Sequential subtests can share one through [Cluster.In]. [Cluster.Client]
// and [Cluster.Handler] may be used from any goroutine; call [Cluster.WaitIdle] to wait for the effects.
package tuttitest
