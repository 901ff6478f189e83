package engine

// Most tests are in package engine_test, because they need the complete engine that package commands assembles. This
// file gives them access to internals.

func (e *Engine) Options() *Options { return &e.opts }

func (e *Engine) Tuning() *tuning { return &e.tuning }

func VisibleVariables(tx *Tx, scope int64) ([]byte, *Failure) {
	return tx.Variables.visible(scope, nil)
}

func MessageOf(tx *Tx, s *Step) PartitionMessage { return tx.Outbox.messageOf(s) }

// MessageOfStep is MessageOf without a transaction, for the messages that this package handles.
func MessageOfStep(s Step) PartitionMessage { return new(Outbox).messageOf(&s) }

// SupportsType reports whether an element type is registered.
func SupportsType(elementType int) bool { return elementKinds[elementType] != nil }

const (
	AdHocElements      = adHocElements
	CalledElementError = calledElementError
	ExpensivePenalty   = expensivePenalty
	KeyBits            = keyBits
	KindTaskJob        = kindTaskJob
	MaxCallDepth       = maxCallDepth
	MaxCommandSteps    = maxCommandSteps
	MaxHops            = maxHops
	MaxInstructions    = maxInstructions
	MaxMessageBytes    = maxMessageBytes
	OpComplete         = opComplete
	OpMessage          = opMessage
	OpResume           = opResume
	OpStartItems       = opStartItems
	StateCompleted     = stateCompleted
	StateResolved      = stateResolved
	StateTerminated    = stateTerminated
	TaskCreated        = taskCreated
	UnreadableType     = unreadableType
)

type (
	BacklogReply      = backlogReply
	CloseSubscription = closeSubscription
	Delivery          = delivery
	DeliveryAccepted  = deliveryAccepted
	DeliveryRejected  = deliveryRejected
	OpenSubscription  = openSubscription
	Publication       = publication
	SignalMessage     = signalMessage
)

var (
	EncodeMessage      = encodeMessage
	FindCancelListener = findCancelListener
	IsAdHocDone        = isAdHocDone
)

// SetThresholds sets every size of a chunk, buffer, cache or time slice to n.
func (t *tuning) SetThresholds(n int) {
	t.StepLimit, t.InlineLimit, t.ScanChunk, t.LoopChunk, t.OutputMerges = n, n, n, n, n
	t.StepsPerRow, t.ReleasedSteps, t.DuePerTick, t.CacheEntries = n, n, n, n
}
