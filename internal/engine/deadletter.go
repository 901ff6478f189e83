package engine

import "github.com/tutti-io/tutti/internal/storage/codec"

// raiseAlarm reports unprocessable work to the operators through the outcome.
func raiseAlarm(tx *Tx, description string) { tx.out.Alarms = append(tx.out.Alarms, description) }

// deadLetter is the stored form of work that could not be processed.
type deadLetter struct {
	At          int64
	Description string
	Data        []byte
}

func (a *deadLetter) Fields(c *codec.Codec) {
	c.Int64(&a.At)
	c.String(&a.Description)
	c.Bytes(&a.Data)
}

// addDeadLetter stores unprocessable work and raises an alarm.
func addDeadLetter(tx *Tx, description string, data []byte) {
	tx.meta.DeadLetters++
	tx.State.Queues.PutDeadLetter(tx.meta.DeadLetters, codec.Encode(&deadLetter{tx.now, description, data}))
	raiseAlarm(tx, description)
}

// reportFailure notifies the sender of a message that could not be handled, if the sender waits for a result.
func (ob *Outbox) reportFailure(msg PartitionMessage, from int32) {
	if f, ok := msg.(failureReporter); ok {
		f.ReportFailure(ob.tx, from)
	}
}
