package engine

import (
	"fmt"
	"math"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/dmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Limits that keep one command, one batch and one engine bounded.
const (
	maxSteps        = 10_000  // steps of one command before the rest is stored and takes turns
	maxTurn         = 1_000   // steps of one turn
	maxPiece        = 256     // of something wide, in one step
	maxPieceBytes   = 8 << 20 // of what that brings along
	maxCachedModels = 1_000   // parsed models kept in memory, if they are small (parsed.go)
	maxCallDepth    = 1_000   // call activities above one another
	maxInstructions = 1_000   // of one command: all are checked and followed before anybody else's turn
	maxAtOnce       = 1_000   // element instances that one modification or migration deals with itself; steps reach more
	maxMessageBytes = 10_000  // of a job's or incident's error message
	maxDuePerBatch  = 100     // due things handled in one batch
)

// Options describes an engine.
type Options struct {
	Partition  int32       // this one, from 1
	Partitions int32       // how many there are
	Limits     feel.Limits // of one expression
	// UniqueBusinessIDs refuses a process instance while another one of the process has its business id.
	UniqueBusinessIDs bool
	// IDPattern restricts the ids of new users, groups, roles, tenants and mapping rules.
	IDPattern identity.IDPattern
	// GatewayDocumentOrder makes an exclusive gateway take the first sequence flow in the file whose condition is true,
	// as the BPMN specification says. By default it takes the last, as Camunda 8 does.
	GatewayDocumentOrder bool
}

// Engine decides for one partition. It holds nothing but caches: everything that matters is in the state.
type Engine struct {
	opts      Options
	models    parsed[*model]            // by the key of their definition
	decisions parsed[*dmn.Requirements] // by the key of their file
	newest    map[string]int64          // definition by tenant and process id
	shared    map[string]feel.Value     // what expressions see of the cluster variables, by tenant
	directory *identity.Directory       // nil: to be read
	listeners []*state.GlobalListener   // nil: to be read
	offered   map[Work]int64            // no job of this kind on offer has a smaller key
	had       map[state.Wanted]int64    // a process has had all kept messages up to this one
	dueFrom   int64                     // nothing is due earlier
	upstreams upstreams                 // from where tokens can come to inclusive joins
	passed    map[passedBy]int64        // nobody up to this key can come to an inclusive join (settle.go)
	joinsFrom map[int64]int32           // nobody waits at an inclusive join of this scope before this gateway (settle.go)
	costly    map[any]int               // process definitions and decisions that take long (costly.go)
	newJobs   bool                      // some became available since Rest was asked; perhaps in a batch that was thrown away

	firstPlace  int64 // nobody has an earlier place in the first row of the round
	costlyPlace int64 // nor in that of the costly
	lastPlace   int64 // nor in the last, but for those who were passed over
	passedOver  bool

	stepLimit int                 // maxSteps; a test lowers it to see work stored
	maxHops   int32               // maxHops; a test lowers it
	atOnce    int                 // maxAtOnce, of a migration; a test lowers it
	piece     int                 // maxPiece, of a look for joins or conditions; a test lowers it
	disturb   func(step)          // a test's way to make the engine panic; nil in a server
	observe   func(record.Record) // a test's view of every record in the order it is made; nil in a server
}

// New returns the engine of a partition.
func New(o Options) *Engine {
	if o.Partitions < 1 {
		o.Partitions = 1
	}
	e := &Engine{opts: o, newest: map[string]int64{}, shared: map[string]feel.Value{}, offered: map[Work]int64{}, had: map[state.Wanted]int64{}, costly: map[any]int{}, passed: map[passedBy]int64{},
		joinsFrom: map[int64]int32{}, upstreams: upstreams{found: map[upstreamOf]*upstream{}}, stepLimit: maxSteps, maxHops: maxHops, atOnce: maxAtOnce, piece: maxPiece}
	e.Forget()
	return e
}

// model is a deployed process with its parsed model.
type model struct {
	def     *state.Definition
	process *bpmn.Process
	problem error // why it cannot be read; then it has the names of its elements only
	// The names of the variables at whose creation or change conditional events look; "" when one looks at all. Nil: to be found.
	onCreate, onUpdate map[string]bool
}

// Forget empties the caches; for a batch that is thrown away, as they may hold what was never stored.
func (e *Engine) Forget() {
	e.models.forget()
	e.decisions.forget()
	clear(e.had)
	clear(e.newest)
	clear(e.shared)
	e.directory, e.listeners = nil, nil
	clear(e.offered)
	clear(e.passed)
	clear(e.joinsFrom)
	clear(e.upstreams.found)
	e.upstreams.size = 0
	e.dueFrom, e.firstPlace, e.costlyPlace, e.lastPlace = math.MinInt64, 0, costlyRow, lastRow
}

// Reply answers one command.
type Reply struct {
	Request uint64
	Value   any
	Refused *Rejection // nil: accepted
}

// Work names jobs that became available for activation.
type Work struct{ Tenant, Type string }

// Outcome is what a batch wants done once it is durable.
type Outcome struct {
	Records  []record.Record
	Replies  []Reply
	Outgoing []state.Outgoing
	Work     []Work
	Identity *identity.Directory // as it is from now on; nil: as it was
	NextDue  int64               // Unix milliseconds of the next due thing that the batch added; 0: none
	Position int64               // of the batch; 0: it changed nothing
	Waiting  bool                // stored steps wait for a turn
	Owed     int64               // last place in the round that the batch gave out; 0: none
	Served   int64               // all places before this have had their turn
	Stopped  []int64             // root process instances on which the engine failed
	Aside    []string            // what nobody could handle
	Happened Happened            // for whoever watches the server
}

// Rejection is a refusal of a command: nothing was changed.
type Rejection struct {
	Code      Code
	Message   string
	elsewhere bool // what is said not to be there belongs to another tenant, whose audit log tells of the attempt
}

// Code is the kind of a refusal, as it appears in a ProblemDetail's title.
type Code string

// The kinds of refusals.
const (
	InvalidArgument Code = "INVALID_ARGUMENT"
	NotFound        Code = "NOT_FOUND"
	InvalidState    Code = "INVALID_STATE"
	AlreadyExists   Code = "ALREADY_EXISTS"
	ProcessingError Code = "PROCESSING_ERROR"
	Exhausted       Code = "RESOURCE_EXHAUSTED"
	TooLate         Code = "DEADLINE_EXCEEDED"
	Forbidden       Code = "FORBIDDEN"
)

func (r *Rejection) Error() string { return string(r.Code) + ": " + r.Message }

func reject(code Code, format string, args ...any) *Rejection {
	return &Rejection{Code: code, Message: fmt.Sprintf(format, args...)}
}

// DefaultTenant is the tenant of everything that names none.
const DefaultTenant = "<default>"

func tenantOr(t string) string {
	if t == "" {
		return DefaultTenant
	}
	return t
}
