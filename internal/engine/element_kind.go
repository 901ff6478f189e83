package engine

import "github.com/tutti-io/tutti/bpmn"

// elementKind describes how the engine executes an element type. Each element_*.go file registers its kinds.
type elementKind struct {
	behavior
	isScope              bool                     // the element contains tokens
	subscribesAfterStart bool                     // its start event opens its subscriptions
	completesInline      bool                     // it completes in the step that activates it
	ignoresMappings      bool                     // input and output mappings are not applied
	ignoresInputs        func(*bpmn.Element) bool // optional; input mappings are not applied
	storesPayload        func(*bpmn.Element) bool // optional; the event's payload is first stored locally
	events               map[bpmn.EventType]bool  // supported event types; nil if it is not an event

	// isDone reports whether a scope without tokens can complete. If it is nil, the scope always can.
	isDone func(*Node) bool
	// onChildCompleted, if set, runs when a child of the scope completes. It must be safe to repeat after a failure.
	onChildCompleted func(tx *Tx, scope, child *Node) (f *Failure)
}

// behavior is the part of the lifecycle that is specific to an element type.
type behavior interface {
	// begin starts the element's work after the input mappings, and reports whether the element waits. It must be safe to
	// repeat after a failure.
	begin(tx *Tx, n *Node) (waits bool, f *Failure)
	// leave chooses the flows to take, after the output mappings.
	leave(tx *Tx, n *Node) ([]*bpmn.Flow, *Failure)
	// terminate cancels the element's work and reports whether the cancellation has already finished.
	terminate(tx *Tx, n *Node) (done bool)
	// ownEvents returns the events that the element waits for, excluding boundary events and event sub-processes.
	ownEvents(el *bpmn.Element) []*bpmn.Element
}

// passThrough is the behavior of elements without work. Other behaviors embed it for its defaults.
type passThrough struct{}

func (passThrough) begin(*Tx, *Node) (bool, *Failure)             { return false, nil }
func (passThrough) leave(_ *Tx, n *Node) ([]*bpmn.Flow, *Failure) { return n.Element.Outgoing, nil }
func (passThrough) terminate(*Tx, *Node) bool                     { return true }
func (passThrough) ownEvents(*bpmn.Element) []*bpmn.Element       { return nil }

// elementKinds is indexed by bpmn.ElementType. It does not change after initialization.
var elementKinds [256]*elementKind

func register(t bpmn.ElementType, k elementKind) { elementKinds[t] = &k }

func kindOf(el *bpmn.Element) *elementKind { return elementKinds[el.Type] }

// SubscribesAfterStart reports whether the subscriptions of el are opened by its start event.
func SubscribesAfterStart(el *bpmn.Element) bool { return kindOf(el).subscribesAfterStart }

// IsScope reports whether instances of el contain tokens.
func IsScope(el *bpmn.Element) bool { return kindOf(el).isScope }

func always(*bpmn.Element) bool { return true }

// SupportsElement reports whether the engine can execute el, and if not, why.
func SupportsElement(el *bpmn.Element) (bool, string) {
	k := kindOf(el)
	if k == nil {
		return false, "elements of type " + el.Type.String() + " are not supported by this version"
	}
	if k.events != nil && !k.events[el.Event] {
		return false, "a " + el.Type.String() + " of kind " + el.Event.String() + " is not supported by this version"
	}
	return true, ""
}

func eventSet(types ...bpmn.EventType) map[bpmn.EventType]bool {
	out := map[bpmn.EventType]bool{}
	for _, t := range types {
		out[t] = true
	}
	return out
}
