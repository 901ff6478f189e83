package engine

import (
	"fmt"
	"unicode/utf8"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// AssignBusinessID sets the business id of a root process instance that has none. Repeating it has no effect.
type AssignBusinessID struct {
	Key        int64
	BusinessID string
}

// Execute implements Command.
func (c *AssignBusinessID) Execute(tx *Tx, _ Call) (any, *Rejection) {
	r := checkBusinessIDAssignment(tx, c.Key, c.BusinessID)
	if r == nil {
		assignBusinessID(tx, c.Key, c.BusinessID)
	}
	return nil, r
}

// checkBusinessIDAssignment rejects id unless it can be assigned to the process instance key.
func checkBusinessIDAssignment(tx *Tx, key int64, id string) *Rejection {
	if length := utf8.RuneCountInString(id); length == 0 || length > bpmn.MaxBusinessIDLength {
		return Reject(InvalidArgument, "A business id needs 1 to %d characters, but has %d.",
			bpmn.MaxBusinessIDLength, length)
	}
	if i := tx.Instances.Get(key); i == nil || i.Scope != 0 || i.Stage == state.Terminate {
		return rejectNoInstance(key)
	}
	n, r := tx.Instances.ForCommand(key)
	if r != nil {
		return r
	}
	switch p := tx.Instances.Process(key); {
	case p.Parent != 0:
		return Reject(InvalidState, "Process instance %d was started by a call activity, which determines its business id. "+
			"Only the root process instance %d can be assigned one.", key, n.Instance.Root)
	case tx.Options().UniqueBusinessIDs:
		return Reject(InvalidState, "Process instance %d cannot be assigned a business id while unique business ids are "+
			"enabled. Set the id when starting the instance.", key)
	case p.BusinessID != "" && p.BusinessID != id:
		return Reject(InvalidState, "Process instance %d already has the business id '%s', which cannot be changed.",
			key, p.BusinessID)
	}
	return nil
}

// assignBusinessID performs an assignment that has passed checkBusinessIDAssignment.
func assignBusinessID(tx *Tx, key int64, id string) {
	if p := tx.Instances.Process(key); p.BusinessID == "" {
		p.BusinessID = id
		tx.Instances.PutProcess(p)
		tx.State.BusinessIDs.Add(p.ScopedBusinessID(), key)
		tx.Records.EmitInstance(tx.Instances.Node(key), StateActive)
		tx.Records.AddEvent(record.Updated)
	}
}

// checkBusinessIDIsFree rejects a new instance of m if business ids are unique and id is in use.
func checkBusinessIDIsFree(tx *Tx, m *Model, id string) *Rejection {
	if id == "" || !tx.Options().UniqueBusinessIDs {
		return nil
	}
	d := m.Definition
	holder := tx.State.BusinessIDs.Holder(state.BusinessID{Tenant: d.TenantID, ProcessID: d.ID, ID: id})
	if holder == 0 {
		return nil
	}
	instance := fmt.Sprint(holder)
	if tx.Instances.Get(holder) == nil {
		instance += " is its key, or that of the message that started it"
	}
	return Reject(AlreadyExists, "Process '%s' already has an active instance with the business id '%s': %s. "+
		"The id can be reused after that instance has ended.", d.ID, id, instance)
}

// childBusinessID returns the business id of the instance that the call activity n starts.
func childBusinessID(tx *Tx, n *Node) (string, *Failure) {
	e := n.Element.Called.BusinessID
	if e == nil {
		return tx.Instances.Process(n.Instance.Process).BusinessID, nil
	}
	r, f := tx.Expressions.evaluate(*e, tx.Variables.InScope(n.Instance.Key))
	if f != nil || r.IsNull() && len(r.warnings) == 0 { // null with a warning is a mistake, such as a missing variable
		return "", f
	}
	id, ok := r.AsString()
	if !ok {
		return "", r.typeMismatch("a business id: a STRING")
	}
	if length := utf8.RuneCountInString(id); length > bpmn.MaxBusinessIDLength {
		return "", &Failure{Type: ExtractValueError, Message: fmt.Sprintf(
			"The expression '%s' must return a business id of at most %d characters, but returned %d.",
			e.Source, bpmn.MaxBusinessIDLength, length)}
	}
	return id, nil
}
