package engine

import "github.com/tutti-io/tutti/internal/storage/codec"

// Op is the operation of a Step. The numbers are stored.
type Op byte

// Operations. The comments refer to the fields of Step.
const (
	OpActivate          Op = 1  // activate Element in the scope Key
	OpTakeFlow          Op = 2  // move the token on Flow to its target in the scope Key
	opResume            Op = 3  // continue the element instance Key from its stage
	opComplete          Op = 4  // complete the element instance Key
	OpTerminate         Op = 5  // terminate the element instance Key
	opMessage           Op = 6  // handle an inter-partition message from partition Key
	OpEvent             Op = 7  // trigger the event Element of the element instance Key; see scheduleCatch for At
	OpCheckJoins        Op = 8  // look for an inclusive join that can fire in the scope Key
	OpTimer             Op = 9  // trigger the timer in the payload
	opTerminateChildren Op = 10 // terminate the children of the scope Key with keys above At
	opStartItems        Op = 11 // start the items of the multi-instance body Key from number At
	opDropItems         Op = 12 // delete the unstarted items of the multi-instance body Key
	opSignal            Op = 13 // deliver a signal to the next chunk of subscriptions
	OpTask              Op = 14 // continue the user task transition of the element instance Key
	OpCondition         Op = 15 // evaluate the conditional event Element of Key, or those affected by changes
	OpBatchOperation    Op = 16 // continue the batch operation Key
	opTerminateExisting Op = 17 // like opTerminateChildren, but spare children created after its first step
	OpModify            Op = 18 // continue a bulk modification of the process instance Key
	OpMigrate           Op = 19 // continue the migration of the process instance Key
	opSuspendScope      Op = 20 // apply a suspension to the scope Key and its children with keys above At
	opReleaseDeferred   Op = 21 // schedule deferred steps of the resumed process instance Key; At counts repetitions
	opRestoreJob        Op = 22 // make the job of the element instance Key activatable after a suspension
	opReopenMessage     Op = 23 // reopen the subscription of Key to the message event Element after a suspension
	opFinishTermination Op = 24 // continue terminating the element instance Key, which has no children left
)

// Step is one short transition of the state machine and the unit of scheduling. Op defines the meaning of the fields.
type Step struct {
	Op      Op
	Key     int64
	Element int32
	Flow    int32
	Data    []byte
	Loop    int32 // loop counter of the inner instance to activate, starting at 1, or one of the flags below
	Root    int64 // owner: a root process instance, its negated key for messages that it sent, or 0 for the partition
	Hops    int32 // number of consecutive steps since the last wait state
	At      int64 // cursor of multi-step work; when activating a compensation handler, the throw event

	Payload codec.Fields // decoded form of Data, until the step is queued
}

// PayloadOf returns the payload of s, decoding it if the step was queued.
func PayloadOf[T any, P interface {
	*T
	codec.Fields
}](s *Step) P {
	if payload, ok := s.Payload.(P); ok {
		return payload
	}
	payload := P(new(T))
	if err := codec.Decode(s.Data, payload); err != nil {
		panic(err)
	}
	return payload
}

// Flags in Step.Loop.
const (
	FlagLocalVariables = -1 // Data holds local variables of the new element instance
	flagResumeJoinScan = -3 // resume a join scan at the gateway Element, after the child At
	FlagForced         = -2 // terminate without listeners, and also terminate a scope that becomes empty
	flagContinuePhase  = -4 // release the next chunk of the same state.ResumePhase
)

// Fields implements codec.Fields.
func (s *Step) Fields(c *codec.Codec) {
	c.Byte((*byte)(&s.Op))
	c.Int64(&s.Key)
	c.Int32(&s.Element)
	c.Int32(&s.Flow)
	c.Bytes(&s.Data)
	c.Int32(&s.Loop)
	c.Int64(&s.Root)
	c.Int32(&s.Hops)
	c.Int64(&s.At)
}
