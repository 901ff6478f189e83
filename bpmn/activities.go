package bpmn

// Job describes the work that a job worker does for an element.
type Job struct {
	Type     Expression // a string
	Retries  Expression // an integer; zero value means 3
	Priority Expression // an integer; that of the process if the element has none; zero value means 0
	Headers  []Header
}

// Header is one entry of a job's custom headers.
type Header struct{ Key, Value string }

// Property is one entry of zeebe:properties, kept for tools that show models.
type Property struct{ Name, Value string }

// UserTask describes a user task. Without Native its work is a job of type "io.camunda.zeebe:userTask",
// which Element.Job then holds as well.
type UserTask struct {
	Native          bool
	Assignee        Expression
	CandidateGroups Expression // static: comma-separated; computed: a list of strings
	CandidateUsers  Expression
	DueDate         Expression
	FollowUpDate    Expression
	Priority        Expression // 0..100; zero value means 50
	Form            *Form
	Headers         []Header
}

// Form is the form of a user task or start event. Exactly one of ID, Key and ExternalReference is set.
type Form struct {
	ID                Expression // a deployed form
	Binding           Binding
	VersionTag        string
	Key               string // a custom or embedded form's key, as written
	ExternalReference Expression
}

// Script is the FEEL script of a script task.
type Script struct {
	Expr           Expression
	ResultVariable string
}

// CalledDecision references the decision that a business rule task evaluates.
type CalledDecision struct {
	ID             Expression
	Binding        Binding
	VersionTag     Expression
	ResultVariable string
}

// MaxBusinessIDLength is the maximum number of characters in a business id.
const MaxBusinessIDLength = 256

// CalledElement references the process that a call activity starts.
type CalledElement struct {
	ProcessID          Expression
	Binding            Binding
	VersionTag         string
	PropagateAllParent bool
	PropagateAllChild  bool
	// BusinessID is the business id of the child. If nil, the child inherits its parent's; if zero, it has none.
	BusinessID *Expression
}

// LinkedResource references a deployed resource that is passed to a job worker.
type LinkedResource struct {
	ResourceID   Expression
	ResourceType string
	LinkName     string
	Binding      Binding
	VersionTag   string
}

// Mapping is an input or output mapping. Target is a variable name followed by an optional path. A static source is
// always a string; an input without a source sets null.
type Mapping struct {
	Source    Expression
	Target    []string
	RawTarget string
}

// MultiInstance is the loop of a multi-instance body.
type MultiInstance struct {
	Sequential          bool
	InputCollection     Expression // a list
	InputElement        string     // variable of the inner instance; "" for none
	OutputCollection    string     // variable of the body; "" for none
	OutputElement       Expression
	CompletionCondition Expression // a boolean; zero value means never
}

// AdHoc configures an ad-hoc sub-process. If Element.Job is set, a worker controls it and ActiveElements is unused.
type AdHoc struct {
	ActiveElements      Expression // a list of element ids
	CompletionCondition Expression
	CancelRemaining     bool
	OutputCollection    string
	OutputElement       Expression
	// Activities can be activated by ID. They have no incoming flow and exclude event sub-processes and boundary events.
	Activities []*Element
}

// ListenerEvent is the point at which an execution listener runs.
type ListenerEvent uint8

const (
	ListenerStart ListenerEvent = iota
	ListenerEnd
	ListenerBeforeAll // once, before the first instance of a multi-instance activity
	ListenerCancel    // on the process only, after all its elements have been terminated
)

// String returns the attribute value: start, end, beforeAll or cancel.
func (e ListenerEvent) String() string {
	switch e {
	case ListenerEnd:
		return "end"
	case ListenerCancel:
		return "cancel"
	case ListenerBeforeAll:
		return "beforeAll"
	}
	return "start"
}

// Listener is an execution listener: a job that runs when the element is entered or left.
type Listener struct {
	Event   ListenerEvent
	Type    Expression
	Retries Expression
	Headers []Header
}

// TaskListenerEvent is the user task transition that triggers a task listener.
type TaskListenerEvent uint8

const (
	TaskCreating TaskListenerEvent = iota
	TaskAssigning
	TaskUpdating
	TaskCompleting
	TaskCanceling
)

var taskListenerNames = [...]string{"creating", "assigning", "updating", "completing", "canceling"}

// String returns the attribute value, such as "creating".
func (e TaskListenerEvent) String() string {
	if int(e) < len(taskListenerNames) {
		return taskListenerNames[e]
	}
	return "creating"
}

// TaskListener is a job that runs in a transition of a native user task.
type TaskListener struct {
	Event   TaskListenerEvent
	Type    Expression
	Retries Expression
	Headers []Header
}
