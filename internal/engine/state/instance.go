package state

import (
	"github.com/tutti-io/tutti/internal/quota"
	"github.com/tutti-io/tutti/internal/secret"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Stage is the position of an element instance in its lifecycle. The numbers are stored and leave gaps for new stages.
type Stage byte

// An element instance passes through the stages in this order, or moves from any of them to Terminate. After a failure
// it resumes in the same stage.
const (
	Inputs         Stage = 10 // apply input mappings and store the event's payload
	StartListeners Stage = 20
	Begin          Stage = 30 // start the work and open subscriptions
	Work           Stage = 40 // wait for a job, user task, event, children or a called instance
	Outputs        Stage = 50 // apply output mappings or propagate the result
	EndListeners   Stage = 60
	Leave          Stage = 70 // take the outgoing flows
	Terminate      Stage = 80 // wait for children and canceling listeners
)

// String returns the API's name of the lifecycle state that includes s.
func (s Stage) String() string {
	switch {
	case s == 0:
		return "NONE"
	case s < Work:
		return "ACTIVATING"
	case s == Work:
		return "ACTIVATED"
	case s < Terminate:
		return "COMPLETING"
	}
	return "TERMINATING"
}

// Instance is an active element instance. A process instance is the Instance of the process element.
type Instance struct {
	Key        int64
	Process    int64 // process instance
	Root       int64 // top process instance of the call hierarchy
	Definition int64 // process definition
	Element    int32 // index in the process's elements
	Scope      int64 // containing element instance; 0 for a process instance
	Stage      Stage
	StartedAt  int64
	Tokens     int32 // scope: children plus tokens on flows and at joins
	HasLocals  bool  // it has local variables
	Incidents  int32 // number of active incidents in it and its descendants
	Incident   int64 // its own active incident
	Job        int64 // its open job
	UserTask   int64
	Called     int64 // child process instance of a call activity
	Triggered  int32 // index+1 of the boundary event or event sub-process that interrupted it
	// Payload is the JSON object from the event, job or task that last triggered or completed the instance.
	Payload          []byte
	Interrupted      bool      // scope: an interrupting event sub-process has been triggered
	Finished         int32     // multi-instance body: number of completed inner instances
	Loop             int32     // inner instance: loop counter, starting at 1
	Remaining        int32     // unstarted multi-instance items, or running handlers of a compensation event
	FlowIn           int32     // index+1 of the incoming flow, or of the element that an ad-hoc inner instance starts
	HasSubscriptions bool      // it has open subscriptions or timers
	Joining          int32     // scope: tokens waiting at inclusive joins
	Total            int32     // multi-instance body: size of the input collection
	BufferedOutputs  int32     // multi-instance body: results not yet merged into the output collection
	Listener         int32     // number of finished execution listeners of the current stage
	HasCompensables  bool      // scope: it has compensation records
	Compensates      int64     // compensation handler: key of the waiting throw event
	Forced           bool      // terminated without listeners, by a modification or a second cancellation
	Fulfilled        bool      // ad-hoc sub-process: the completion condition is fulfilled
	Draining         bool      // scope: its children are being terminated and it accepts no tokens
	Resting          int32     // scope: 1 + the number of tokens that are not on a flow
	JoinScan         ScanState // scope: state of the scan for inclusive joins that can fire

	// StaleInputs is set when an incident of the activation is resolved, until the input mappings are applied again.
	StaleInputs bool
	// ModificationsAtProgress is the value that Process.Modifications had when a child of this scope last completed.
	ModificationsAtProgress int32
	// Inherited is a JSON object of the variables that a completed child process received and never wrote, as far as
	// the output mappings of its call activity read them. It is kept until the mappings have been evaluated.
	Inherited []byte
	// UnmappedResults names the local variables that were created from the element's result for output mappings that
	// then failed. They are propagated if a migration removes the mappings.
	UnmappedResults []string
	// Secrets locates the secret placeholders that the input mappings of a job's element wrote to its variables.
	Secrets []secret.Binding
	// OutputOverwritten is set while the output collection of a multi-instance body cannot hold all results.
	OutputOverwritten bool
	// MigratedListeners holds the job types of the execution listeners that had started in the current stage before a
	// migration. Listener does not count them, and is -1 while the last of them runs.
	MigratedListeners []string
	// InputDigest identifies the input mappings of a REST connector task with secrets and the values that they produced.
	InputDigest []byte
}

// ScanState is the state of a scope's multi-step scan of inclusive joins. The numbers are stored.
type ScanState byte

// Scan states. A scope runs one scan at a time.
const (
	ScanIdle    ScanState = 0
	ScanRunning ScanState = 1
	ScanRepeat  ScanState = 2 // running, and another scan must follow
)

// Fields implements codec.Fields.
func (i *Instance) Fields(c *codec.Codec) {
	c.Int64(&i.Key)
	c.Int64(&i.Process)
	c.Int64(&i.Root)
	c.Int64(&i.Definition)
	c.Int32(&i.Element)
	c.Int64(&i.Scope)
	c.Byte((*byte)(&i.Stage))
	c.Int64(&i.StartedAt)
	c.Int32(&i.Tokens)
	c.Bool(&i.HasLocals)
	c.Int32(&i.Incidents)
	c.Int64(&i.Incident)
	c.Int64(&i.Job)
	c.Int64(&i.UserTask)
	c.Int64(&i.Called)
	c.Int32(&i.Triggered)
	c.Bytes(&i.Payload)
	c.Bool(&i.Interrupted)
	c.Int32(&i.Finished)
	c.Int32(&i.Loop)
	c.Int32(&i.Remaining)
	c.Int32(&i.FlowIn)
	c.Bool(&i.HasSubscriptions)
	c.Bool(&i.Draining)
	c.Int32(&i.Joining)
	c.Int32(&i.Total)
	c.Int32(&i.BufferedOutputs)
	c.Int32(&i.Listener)
	c.Bool(&i.Fulfilled)
	c.Bool(&i.HasCompensables)
	c.Int64(&i.Compensates)
	c.Bool(&i.Forced)
	c.Int32(&i.Resting)
	c.Byte((*byte)(&i.JoinScan))
	c.Bool(&i.StaleInputs)
	c.Int32(&i.ModificationsAtProgress)
	c.Bytes(&i.Inherited)
	c.Strings(&i.UnmappedResults)
	// The last fields are rarely set and otherwise omitted. Extend the condition when appending a field.
	if c.Reading() || len(i.Secrets) > 0 || i.OutputOverwritten || len(i.MigratedListeners) > 0 ||
		len(i.InputDigest) > 0 {
		codec.Slice(c, &i.Secrets, secretBindingFields)
		c.Bool(&i.OutputOverwritten)
		c.Strings(&i.MigratedListeners)
		c.Bytes(&i.InputDigest)
	}
}

func secretBindingFields(c *codec.Codec, b *secret.Binding) {
	c.Strings(&b.Path)
	c.Bytes(&b.Digest)
	codec.Slice(c, &b.Placeholders, func(c *codec.Codec, p *secret.Placeholder) {
		c.Int(&p.Offset)
		c.String(&p.Name)
	})
}

// Instance returns an element instance, or nil.
func (tx *Tx) Instance(key int64) *Instance {
	i := new(Instance)
	if key == 0 || !tx.get(appendKey(tx.prefix(tableInstance), key), i) {
		return nil
	}
	return i
}

// PutInstance writes an element instance.
func (tx *Tx) PutInstance(i *Instance) { tx.put(appendKey(tx.prefix(tableInstance), i.Key), i) }

// AddChild adds an element instance to the index of a scope's children.
func (tx *Tx) AddChild(scope, child int64) {
	tx.putIndex(appendKey(appendKey(tx.prefix(tableChild), scope), child))
}

// Children lists the element instances inside a scope, oldest first.
func (tx *Tx) Children(scope int64) []int64 {
	var out []int64
	tx.scan(appendKey(tx.prefix(tableChild), scope), func(k, _ []byte) bool {
		out = append(out, lastKey(k))
		return true
	})
	return out
}

// ChildrenAfter returns up to limit children of a scope with keys above after, oldest first.
func (tx *Tx) ChildrenAfter(scope, after int64, limit int) []int64 {
	var out []int64
	tx.scanFrom(appendKey(tx.prefix(tableChild), scope), after+1, func(k, _ []byte) bool {
		out = append(out, lastKey(k))
		return len(out) < limit
	})
	return out
}

// DeleteInstance removes an element instance and its entry in the index of children.
func (tx *Tx) DeleteInstance(i *Instance) {
	tx.delete(appendKey(tx.prefix(tableInstance), i.Key))
	if i.Scope != 0 {
		tx.delete(appendKey(appendKey(tx.prefix(tableChild), i.Scope), i.Key))
	}
}

// Process holds the data of a process instance that other element instances do not have.
type Process struct {
	Key            int64
	Parent         int64 // process instance whose call activity started it
	ParentElement  int64 // that call activity
	Depth          int32 // nesting depth of call activities
	Tenant         string
	BusinessID     string
	Tags           []string
	Request        uint64   // request that awaits the result; 0 if none
	Fetch          []string // variables to return to Request; nil for all
	MessageName    string   // name of the message that started it
	CorrelationKey string   // correlation key of its message start lock; empty if none
	ProcessID      string
	TerminateAfter []int32 // indexes of the elements after which it is terminated
	StartedBy      int64   // key of the message that started it
	Conditions     int32   // number of open conditional subscriptions
	Starts         []Start // elements to activate after the start listeners
	Modifications  int32   // number of modifications applied so far

	BusinessIDPartition int32 // other partition that has reserved the business id; 0 if it is indexed here
	HasAgents           bool  // it has agent instances

	// Only for a root process instance.
	CalledInstances int32 // active process instances below it
	VariableBytes   int64 // size of the variables in all scopes below its own

	IsCounted bool        // it counts against the quotas of its tenant and of Creator
	Creator   quota.Owner // the caller that started it; empty if there is none or instances are not counted
}

// Start is an element at which a process instance begins, with the variables of its event.
type Start struct {
	Element   int32
	Variables []byte
}

// Fields implements codec.Fields.
func (p *Process) Fields(c *codec.Codec) {
	c.Int64(&p.Key)
	c.Int64(&p.Parent)
	c.Int64(&p.ParentElement)
	c.Int32(&p.Depth)
	c.String(&p.Tenant)
	c.String(&p.BusinessID)
	c.Strings(&p.Tags)
	c.Uint64(&p.Request)
	c.Strings(&p.Fetch)
	c.String(&p.MessageName)
	c.String(&p.CorrelationKey)
	c.String(&p.ProcessID)
	codec.Slice(c, &p.TerminateAfter, (*codec.Codec).Int32)
	c.Int64(&p.StartedBy)
	codec.Slice(c, &p.Starts, func(c *codec.Codec, s *Start) { c.Int32(&s.Element); c.Bytes(&s.Variables) })
	c.Int32(&p.Conditions)
	c.Int32(&p.Modifications)
	c.Int32(&p.BusinessIDPartition)
	c.Bool(&p.HasAgents)
	c.Int32(&p.CalledInstances)
	c.Int64(&p.VariableBytes)
	if c.Reading() || p.IsCounted || p.Creator != "" { // extend the condition when appending a field
		c.Bool(&p.IsCounted)
		ownerField(c, &p.Creator)
	}
}

// Process returns the data of a process instance, or nil.
func (tx *Tx) Process(key int64) *Process {
	p := new(Process)
	if !tx.get(appendKey(tx.prefix(tableProcess), key), p) {
		return nil
	}
	return p
}

// PutProcess writes the data of a process instance.
func (tx *Tx) PutProcess(p *Process) { tx.put(appendKey(tx.prefix(tableProcess), p.Key), p) }

// DeleteProcess removes the data of a process instance.
func (tx *Tx) DeleteProcess(key int64) { tx.delete(appendKey(tx.prefix(tableProcess), key)) }

// AddToDefinition indexes a process instance by its definition.
func (tx *Tx) AddToDefinition(definition, instance int64) {
	tx.putIndex(appendKey(appendKey(tx.prefix(tableInstanceByDefinition), definition), instance))
}

// RemoveFromDefinition reverses AddToDefinition.
func (tx *Tx) RemoveFromDefinition(definition, instance int64) {
	tx.delete(appendKey(appendKey(tx.prefix(tableInstanceByDefinition), definition), instance))
}

// DefinitionInUse reports whether a definition has active process instances.
func (tx *Tx) DefinitionInUse(definition int64) bool {
	used := false
	tx.scan(appendKey(tx.prefix(tableInstanceByDefinition), definition), func([]byte, []byte) bool {
		used = true
		return false
	})
	return used
}
