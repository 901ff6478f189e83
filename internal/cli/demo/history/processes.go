package history

import (
	"slices"
	"strings"
	"time"
)

type object = map[string]any

// process is a sequence of steps between a start event and an end event.
type process struct {
	id, name, startName, endName string
	idPrefix                     string           // of business IDs
	medianAmount                 float64          // of the variable amount; 0 omits it
	choices                      map[string][]any // possible values of further variables
	steps                        []step
}

type stepKind int

const (
	serviceTask stepKind = iota // its job type is its element ID
	multiInstanceTask
	agentTask
	userTask
	jobBasedUserTask
	businessRuleTask
	callActivity
	messageEvent // its message name is its element ID
	timerEvent
)

type step struct {
	kind        stepKind
	name        string
	duration    time.Duration // the median; exact for a timer
	amountAbove float64       // if not 0, a gateway skips the step unless the variable amount is greater
	release     int           // the first release that has the step
	group, form string        // of a user task
	decision    string
	child       *process
	result      object // completion variables
}

func (s step) id() string { return strings.ToLower(strings.ReplaceAll(s.name, " ", "-")) }

func (p *process) stepsOf(release int) []step {
	return slices.DeleteFunc(slices.Clone(p.steps), func(s step) bool { return s.release > release })
}

var processes = []*process{order, payment, loan, identityCheck, expense, invoice, claim, ticket, onboarding, renewal}

var approved = object{"approved": true, "comment": "Checked against the documents."}

var order = &process{
	id: "order-fulfillment", name: "Order fulfillment", startName: "Order placed", endName: "Order fulfilled",
	idPrefix: "ORD", medianAmount: 120,
	choices: map[string][]any{
		"channel": {"web", "web", "app", "phone"},
		"items":   {[]string{"desk lamp"}, []string{"chair", "cushion"}, []string{"mirror", "brackets", "screws"}},
	},
	steps: []step{
		{kind: callActivity, name: "Collect payment", child: payment},
		{kind: multiInstanceTask, name: "Pick items", duration: 6 * time.Minute},
		{name: "Insure parcel", duration: time.Second, amountAbove: 250, release: 2, result: object{"insured": true}},
		{kind: messageEvent, name: "Parcel delivered", duration: 8 * time.Hour},
	},
}

var payment = &process{
	id: "payment", name: "Payment", startName: "Payment requested", endName: "Payment received",
	steps: []step{{name: "Charge card", duration: 2 * time.Second, result: object{"paid": true}}},
}

var loan = &process{
	id: "loan-application", name: "Loan application", startName: "Application received", endName: "Offer sent",
	idPrefix: "LOAN", medianAmount: 18000,
	choices: map[string][]any{"creditScore": {540, 610, 655, 690, 720, 765, 810}, "termMonths": {24, 36, 60}},
	steps: []step{
		{kind: callActivity, name: "Check identity", child: identityCheck},
		{kind: businessRuleTask, name: "Determine interest rate", decision: "interestRate"},
		{kind: userTask, name: "Review application", duration: 5 * time.Hour, amountAbove: 20000, group: "lending",
			form: "approval", result: approved},
		{name: "Send offer", duration: time.Second},
	},
}

var identityCheck = &process{
	id: "identity-check", name: "Identity check", startName: "Check requested", endName: "Identity confirmed",
	steps: []step{{name: "Verify passport", duration: 40 * time.Second, result: object{"verified": true}}},
}

var expense = &process{
	id: "expense-report", name: "Expense report", startName: "Report submitted", endName: "Report closed",
	idPrefix: "EXP", medianAmount: 180, choices: map[string][]any{"category": {"travel", "meals", "training"}},
	steps: []step{
		{kind: userTask, name: "Approve expense", duration: 3 * time.Hour, amountAbove: 200, group: "accounting",
			form: "approval", result: approved},
		{name: "Book expense", duration: 3 * time.Second},
		{name: "Notify employee", duration: time.Second, release: 2},
	},
}

var invoice = &process{
	id: "supplier-invoice", name: "Supplier invoice", startName: "Invoice received", endName: "Invoice processed",
	idPrefix: "INV", medianAmount: 1500, choices: map[string][]any{"costCenter": {"4100", "4200", "7300"}},
	steps: []step{
		{name: "Extract invoice data", duration: 12 * time.Second, result: object{"currency": "EUR"}},
		{name: "Screen supplier", amountAbove: 100000}, // has no worker
		{kind: userTask, name: "Approve invoice", duration: 4 * time.Hour, amountAbove: 2500, group: "accounting",
			form: "approval", result: approved},
	},
}

var claim = &process{
	id: "insurance-claim", name: "Insurance claim", startName: "Claim reported", endName: "Claim settled",
	idPrefix: "CLM", medianAmount: 2400, choices: map[string][]any{"cause": {"water", "storm", "theft", "fire"}},
	steps: []step{
		{kind: messageEvent, name: "Photos received", duration: 3 * time.Hour},
		{kind: userTask, name: "Assess damage", duration: 5 * time.Hour, group: "claims", result: object{"covered": true}},
		{name: "Settle claim", duration: 4 * time.Second},
	},
}

var ticket = &process{
	id: "support-ticket", name: "Support ticket", startName: "Ticket opened", endName: "Ticket closed", idPrefix: "TKT",
	choices: map[string][]any{"question": {"Where is my parcel?", "Has my order shipped?", "When will my order arrive?"}},
	steps: []step{
		{kind: agentTask, name: "Draft reply", duration: 8 * time.Second, result: object{"reply": agentReply}},
		{kind: userTask, name: "Review reply", duration: 40 * time.Minute, group: "support", form: "reply"},
	},
}

var onboarding = &process{
	id: "employee-onboarding", name: "Employee onboarding", startName: "Contract signed", endName: "Ready to start",
	idPrefix: "EMP", choices: map[string][]any{"department": {"Sales", "Engineering", "Finance"}},
	steps: []step{
		{name: "Create accounts", duration: 20 * time.Second},
		{kind: jobBasedUserTask, name: "Prepare equipment", duration: 6 * time.Hour, group: "support", form: "equipment",
			result: object{"laptop": "14-inch", "badgePrinted": true}},
	},
}

var renewal = &process{
	id: "subscription-renewal", name: "Subscription renewal", startName: "Renewal announced", endName: "Renewed",
	idPrefix: "SUB", medianAmount: 90, choices: map[string][]any{"plan": {"basic", "team", "enterprise"}},
	steps: []step{
		{kind: timerEvent, name: "Notice period", duration: 3 * day},
		{name: "Extend contract", duration: 2 * time.Second},
	},
}

// outcome is what happens to an instance at the element that its cohort names.
type outcome int

const (
	stays     outcome = iota // it waits there, or has an incident caused by its variables
	fails                    // a job fails without retries
	recovers                 // a job fails, the operator resolves the incident, and the instance completes
	canceled                 // by the operator
	suspended                // by the operator
)

// cohort is a number of root instances with the same outcome. Without an element, they complete.
type cohort struct {
	process      *process
	count        int
	maxAge       time.Duration // of the start; 0 means the whole period
	element      string
	outcome      outcome
	errorMessage string // of the failed job; a request ID is appended
	variables    object // replace the generated values
}

// cohorts add up to 5,000 instances, including child instances, and 300 open user tasks.
var cohorts = []cohort{
	{process: order, count: 850},
	{process: order, count: 107, maxAge: 2 * day, element: "charge-card", outcome: fails,
		errorMessage: "The payment provider returned 503 Service Unavailable"},
	{process: order, count: 8, element: "pick-items", outcome: fails, errorMessage: "The storage bin is empty",
		variables: object{"items": []string{"table", "bench", "parasol", "lantern", "rug"}}},
	{process: order, count: 25, maxAge: day, element: "parcel-delivered"},
	{process: order, count: 10, element: "parcel-delivered", outcome: canceled},
	{process: loan, count: 240},
	{process: loan, count: 40, maxAge: 4 * day, element: "review-application"},
	// Two rules of a table with the hit policy UNIQUE match this score.
	{process: loan, count: 14, element: "determine-interest-rate", variables: object{"creditScore": 700}},
	{process: loan, count: 6, maxAge: 9 * day, element: "verify-passport", outcome: fails,
		errorMessage: "The document service did not respond within 30 s"},
	{process: expense, count: 520},
	{process: expense, count: 80, maxAge: 3 * day, element: "approve-expense"},
	{process: expense, count: 20, element: "approve-expense"},
	// The gateway cannot compare a string with a number.
	{process: expense, count: 9, element: "approve-expense", variables: object{"amount": "249,90 EUR"}},
	{process: expense, count: 21, element: "book-expense", outcome: recovers, errorMessage: "The ledger is locked"},
	{process: invoice, count: 400},
	{process: invoice, count: 70, maxAge: 5 * day, element: "approve-invoice"},
	{process: invoice, count: 30, maxAge: 6 * day, element: "screen-supplier", variables: object{"amount": 125000.0}},
	{process: claim, count: 250},
	{process: claim, count: 50, maxAge: 6 * day, element: "assess-damage"},
	{process: claim, count: 5, maxAge: 10 * day, element: "photos-received", outcome: suspended},
	{process: claim, count: 15, element: "assess-damage", outcome: canceled},
	{process: ticket, count: 250},
	{process: ticket, count: 40, maxAge: 8 * time.Hour, element: "review-reply"},
	{process: onboarding, count: 100},
	{process: onboarding, count: 20, maxAge: 5 * day, element: "prepare-equipment"},
	{process: renewal, count: 460},
	{process: renewal, count: 55, maxAge: 2 * day, element: "notice-period"},
	{process: renewal, count: 5, element: "extend-contract", outcome: fails,
		errorMessage: "The billing system returned 404 for the contract"},
}
