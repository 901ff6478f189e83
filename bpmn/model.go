package bpmn

// Definitions is a parsed and validated BPMN file. It is immutable and safe for concurrent use.
type Definitions struct {
	File      string     // the resource name given to Parse
	ID        string     // id of bpmn:definitions
	Processes []*Process // the executable processes in document order; at least one
	Warnings  []Problem  // parts of the file that are accepted but have no effect
}

// Process is an executable process. Element and flow indexes are stable for the same XML and parser version. Callers
// that persist them must also store the [IndexTable].
type Process struct {
	ID, Name   string
	VersionTag string
	Root       *Element   // Elements[0], of ProcessType
	Elements   []*Element // parents before children, otherwise in document order
	Flows      []*Flow

	NoneStart         *Element // nil when the process cannot be started by command
	MessageStarts     []*Element
	TimerStarts       []*Element
	SignalStarts      []*Element
	ConditionalStarts []*Element

	StartForm     *Form             // form of the none start event, nil without
	EmbeddedForms map[string]string // form JSON kept in the process itself, by form id

	byID     map[string]*Element
	flowByID map[string]*Flow
}

// ByID returns the element with an XML ID, or nil. For a multi-instance activity it returns the body.
func (p *Process) ByID(id string) *Element { return p.byID[id] }

// FlowByID returns the sequence flow with an XML ID, or nil.
func (p *Process) FlowByID(id string) *Flow { return p.flowByID[id] }

// Element is a node of the process: the process itself, an activity, an event or a gateway. Fields that do not
// apply to its type are zero.
type Element struct {
	Index         int // position in Process.Elements
	Process       *Process
	ID, Name      string
	Documentation string
	Type          ElementType
	Event         EventType
	Line          int // of the start tag in the file, from 1
	xmlName       string

	Scope    *Element   // the flow scope around it; nil for the root only
	Depth    int        // number of scopes around it; 0 for the root
	Children []*Element // of a scope, in document order, event sub-processes included
	// a sub-process's none start, an event sub-process's start event; nil for the process (see Process.NoneStart)
	Start             *Element
	EventSubProcesses []*Element // of a scope
	Inner             *Element   // of a multi-instance body: the activity; of an ad-hoc sub-process: its inner instance

	Incoming, Outgoing []*Flow // in document order; empty for the inner activity of a multi-instance body
	Default            *Flow   // of a gateway; its condition, if any, is not evaluated

	Boundaries   []*Element // attached to this activity (to the body, if there is one)
	AttachedTo   *Element   // of a boundary event
	Interrupting bool       // of boundary events and of start events of event sub-processes; true for other start events

	AfterEventGateway bool // a catch event whose trigger an event-based gateway waits for

	Message    *Message
	Signal     *Signal
	Error      *ErrorRef
	Escalation *Escalation
	Timer      *Timer
	Condition  *Condition
	Link       *Link
	Compensate *Element // of a compensation throw or end event with activityRef: the activity; nil means the whole scope

	Handler         *Element // of a compensation boundary event: the activity that undoes the work
	ForCompensation bool     // reached only by compensation, never by a sequence flow

	Job       *Job // nil unless the element's work is done by a job worker
	UserTask  *UserTask
	Script    *Script
	Decision  *CalledDecision
	Called    *CalledElement
	AdHoc     *AdHoc
	Agent     AgentType      // empty unless the element is an AI agent
	Loop      *MultiInstance // of a multi-instance body
	Resources []LinkedResource

	Inputs, Outputs []Mapping
	Listeners       []Listener     // execution listeners, in document order
	TaskListeners   []TaskListener // of a native user task, in document order
	Properties      []Property     // zeebe:properties
}

// Flow is a sequence flow.
type Flow struct {
	Index          int // position in Process.Flows
	ID, Name       string
	Source, Target *Element    // the body, for multi-instance activities
	Condition      *Expression // nil when it is taken unconditionally
}

// Expression is a static value or a FEEL expression. The zero value means unset.
type Expression struct {
	Source string // as written, the leading '=' included
	Static bool   // written without '=': Source is the value itself
	Parsed *FEEL  // nil when static or not given
}

// IsZero reports whether the value is unset.
func (x Expression) IsZero() bool { return x.Source == "" }

// Message is the message that an event or task receives or publishes.
type Message struct {
	ID, Name       string     // of the bpmn:message element; Name as written
	NameExpr       Expression // the name, possibly computed
	CorrelationKey Expression // of a catching event; zero for start events of a process
	Publish        *Publish   // of a throwing event or send task that publishes itself
}

// Publish holds zeebe:publishMessage: how a throwing event publishes its message.
type Publish struct {
	CorrelationKey Expression
	MessageID      Expression
	TimeToLive     Expression // an ISO-8601 duration; zero value means none
}

// Signal is the signal that an event catches or broadcasts.
type Signal struct {
	ID   string
	Name Expression
}

// ErrorRef is the error an event throws or catches. A catch event without code catches every error.
type ErrorRef struct {
	ID, Name string
	Code     Expression // of a catch event always static
}

// CatchesAll reports whether a catch event matches every error code.
func (r *ErrorRef) CatchesAll() bool { return r.Code.IsZero() }

// Escalation is the escalation that an event throws or catches. A catch event without a code catches all escalations.
type Escalation struct {
	ID, Name string
	Code     Expression
}

// CatchesAll reports whether a catch event matches every escalation code.
func (r *Escalation) CatchesAll() bool { return r.Code.IsZero() }

// Timer is a timer event definition.
type Timer struct {
	Kind TimerKind
	Expr Expression
}

// Condition is a conditional event definition.
type Condition struct {
	Expr Expression
	// Variables are the names that Expr reads. Changing one re-evaluates the condition; if there are none, any visible
	// change does. The model's variableNames filter is ignored.
	Variables []string
	// OnCreate and OnUpdate limit the kinds of change; both true when not limited.
	OnCreate, OnUpdate bool
}

// Link joins a link throw event to the catch event of the same name in the same scope.
type Link struct {
	Name   string
	Target *Element // of a throw event
}
