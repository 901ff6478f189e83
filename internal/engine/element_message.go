package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/bpmn/schedule"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// init registers the element types that this file implements.
func init() {
	register(bpmn.SendTask, elementKind{behavior: messageThrow{}})
}

// messageThrow is the behavior of send tasks and message throw events. It publishes the message or creates a job.
type messageThrow struct{ jobTask }

func (t messageThrow) begin(tx *Tx, n *Node) (bool, *Failure) {
	if n.Element.Message == nil || n.Element.Message.Publish == nil {
		return t.jobTask.begin(tx, n)
	}
	m, f := preparePublication(tx, n)
	if f != nil {
		return false, f
	}
	tx.Send(tx.Subscriptions.partitionOf(m.CorrelationKey), m)
	return false, nil
}

// preparePublication evaluates the message that n publishes. Its payload is the local variables of n.
func preparePublication(tx *Tx, n *Node) (*publication, *Failure) {
	vars, p := tx.Variables.InScope(n.Instance.Key), n.Element.Message.Publish
	own, f := tx.Variables.locals(n)
	if f != nil {
		return nil, f
	}
	m := &publication{Tenant: n.Model.Definition.TenantID, Variables: own}
	if m.Name, f = tx.Expressions.evaluateString(n.Element.Message.NameExpr, vars); f != nil {
		return nil, f
	}
	if m.CorrelationKey, f = tx.Expressions.evaluateCorrelationKey(p.CorrelationKey, vars); f != nil {
		return nil, f
	}
	if m.ID, f = tx.Expressions.evaluateOptionalString(p.MessageID, vars); f != nil {
		return nil, f
	}
	m.TimeToLive, f = tx.Expressions.evaluateTimeToLive(p.TimeToLive, vars)
	return m, f
}

// evaluateTimeToLive evaluates a message's time to live, in milliseconds.
func (ex *Expressions) evaluateTimeToLive(e bpmn.Expression, vars ScopeVariables) (int64, *Failure) {
	if e.IsZero() {
		return 0, nil
	}
	r, f := ex.evaluate(e, vars)
	if f != nil {
		return 0, f
	}
	text, ok := r.AsString()
	if !ok {
		text = unquote(r.AppendJSON(nil))
	}
	d, err := schedule.ParseDuration(text)
	if err != nil {
		return 0, &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"The time to live '%s' must return a duration, but returned '%s': %v.", e.Source, text, err) +
			formatWarnings(r.warnings)}
	}
	end, ok := d.AddTo(ex.tx.now)
	if !ok || end < ex.tx.now {
		return 0, &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"The time to live '%s' must not be negative or exceed the supported time range, but returned '%s'.", e.Source, text)}
	}
	return end - ex.tx.now, nil
}

// publication carries a BPMN message published by an element to the partition of its correlation key.
type publication struct {
	Name           string
	CorrelationKey string
	ID             string
	Tenant         string
	TimeToLive     int64
	Variables      []byte
}

func (*publication) Kind() byte { return kindPublication }

func (m *publication) Fields(c *codec.Codec) {
	c.String(&m.Name)
	c.String(&m.CorrelationKey)
	c.String(&m.ID)
	c.String(&m.Tenant)
	c.Int64(&m.TimeToLive)
	c.Bytes(&m.Variables)
}

// Handle publishes the message, unless a message with the same id is buffered.
func (m *publication) Handle(tx *Tx, _ int32) {
	p := &PublishMessage{Name: m.Name, CorrelationKey: m.CorrelationKey, ID: m.ID, TimeToLive: m.TimeToLive,
		Variables: m.Variables, Tenant: m.Tenant}
	_, _ = p.publish(tx, Call{}, false)
}
