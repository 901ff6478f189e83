package bpmn

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// defaultUserTaskJob is the type of the jobs of user tasks that are not native.
const defaultUserTaskJob = "io.camunda.zeebe:userTask"

// readAttributes fills in an element's type-specific fields from its attributes and extensions.
func (pb *processBuilder) readAttributes(e *Element, n *node) {
	switch e.Type {
	case AdHocInnerInstance:
		return
	case MultiInstanceBody:
		pb.readMultiInstance(e, n)
		e.Listeners = pb.listeners(n, func(ev ListenerEvent) bool { return ev == ListenerBeforeAll })
		return
	}
	pb.checkExtensions(n)
	e.Listeners = pb.listeners(n, func(ev ListenerEvent) bool { return ev != ListenerBeforeAll || n.outer == e })
	pb.checkListeners(e, n)
	e.Properties = readProperties(n)
	e.Agent = pb.agentType(e, n)
	if e.Type == ProcessType {
		pb.readProcessAttributes(n)
		return
	}
	e.Inputs, e.Outputs = pb.mappings(n, "input"), pb.mappings(n, "output")
	e.Resources = pb.linkedResources(n)
	switch {
	case e.Type.IsEvent() || e.Type == ReceiveTask || e.Type == SendTask:
		pb.readEvent(e, n)
	case e.Type == UserTaskType:
		pb.readUserTask(e, n)
	case e.Type == ServiceTask:
		if e.Job = pb.job(n); e.Job == nil {
			pb.addf(n, "a service task needs zeebe:taskDefinition in its extension elements, which sets the job type")
		}
	case e.Type == ScriptTask:
		pb.readScriptTask(e, n)
	case e.Type == BusinessRuleTask:
		pb.readBusinessRuleTask(e, n)
	case e.Type == CallActivity:
		pb.readCallActivity(e, n)
	case e.Type == AdHocSubProcess:
		pb.readAdHoc(e, n)
	}
	pb.warnIgnoredMappings(e, n)
	if err := e.CheckWebhook(); err != nil {
		pb.doc.warnings.addf(n, "%v; until then it responds with 500", err)
	}
}

func (pb *processBuilder) readProcessAttributes(n *node) {
	if tag := extension(n, "versionTag"); tag != nil {
		pb.p.VersionTag = tag.attr("value")
	}
	eachZeebeChild(n.child("extensionElements"), "userTaskForm", func(c *node) {
		id := c.attr("id")
		switch {
		case id == "":
			pb.addf(c, "the embedded form has no id")
		case c.content() == "":
			pb.addf(c, "the embedded form '%s' is empty", clip(id))
		}
		if pb.p.EmbeddedForms == nil {
			pb.p.EmbeddedForms = map[string]string{}
		}
		pb.p.EmbeddedForms[id] = c.content()
	})
}

func (pb *processBuilder) readMultiInstance(e *Element, n *node) {
	c := n.child("multiInstanceLoopCharacteristics")
	z := extension(c, "loopCharacteristics")
	if z == nil {
		pb.addf(c,
			"the loop needs zeebe:loopCharacteristics in its extension elements, which names the collection it runs over")
		return
	}
	pb.checkExtensions(c)
	l := &MultiInstance{
		Sequential:       boolAttr(c, "isSequential", false),
		InputCollection:  pb.requiredExpression(z, "inputCollection", z.attr("inputCollection"), feelOnly),
		InputElement:     z.attr("inputElement"),
		OutputCollection: z.attr("outputCollection"),
		OutputElement:    pb.expression(z, "outputElement", z.attr("outputElement"), feelOnly),
	}
	pb.requireBothOrNeither(z, "outputCollection", l.OutputCollection, "outputElement", l.OutputElement.Source)
	if cc := c.child("completionCondition"); cc != nil {
		l.CompletionCondition = pb.expression(c, "completionCondition", cc.content(), feelOnly)
	}
	e.Loop = l
}

// requireBothOrNeither reports a problem if only one of the attributes a and b has a value.
func (pb *processBuilder) requireBothOrNeither(n *node, a, va, b, vb string) {
	if (va == "") != (vb == "") {
		pb.addf(n, "%s and %s must be given together or not at all", a, b)
	}
}

func (pb *processBuilder) readUserTask(e *Element, n *node) {
	u := &UserTask{Native: extension(n, "userTask") != nil, Headers: pb.headers(n)}
	e.UserTask = u
	if a := extension(n, "assignmentDefinition"); a != nil {
		u.Assignee = pb.expression(a, "assignee", a.attr("assignee"), staticOrFEEL)
		u.CandidateGroups = pb.candidates(a, "candidateGroups")
		u.CandidateUsers = pb.candidates(a, "candidateUsers")
	}
	if s := extension(n, "taskSchedule"); s != nil {
		u.DueDate = pb.readDateTimeAttr(s, "dueDate")
		u.FollowUpDate = pb.readDateTimeAttr(s, "followUpDate")
	}
	if p := extension(n, "priorityDefinition"); p != nil {
		u.Priority = pb.expression(p, "priority", p.attr("priority"), staticOrFEEL)
		if v, err := strconv.Atoi(u.Priority.Source); u.Priority.Static && (err != nil || v < 0 || v > 100) {
			pb.addf(p, "priority is '%s'; expected a whole number from 0 to 100 or an expression, which begins with '='",
				clip(u.Priority.Source))
		}
	}
	u.Form = pb.form(n, u.Native)
	e.TaskListeners = pb.taskListeners(n)
	if u.Native {
		return
	}
	if extension(n, "taskListeners") != nil {
		pb.addf(n, "task listeners work on native user tasks only; add zeebe:userTask to the extension elements")
	}
	e.Job = &Job{
		Type:    Expression{Source: defaultUserTaskJob, Static: true},
		Retries: Expression{Source: "1", Static: true},
		Headers: u.Headers,
	}
}

// candidates reads a list of groups or users: text separated by commas, or an expression.
func (pb *processBuilder) candidates(n *node, name string) Expression {
	x := pb.expression(n, name, n.attr(name), staticOrFEEL)
	if x.Static {
		for _, part := range strings.Split(x.Source, ",") {
			if strings.TrimSpace(part) == "" {
				pb.addf(n, "%s is '%s'; expected names separated by single commas", name, clip(x.Source))
				break
			}
		}
	}
	return x
}

func (pb *processBuilder) readDateTimeAttr(n *node, name string) Expression {
	x := pb.expression(n, name, n.attr(name), staticOrFEEL)
	if x.Static {
		pb.checkStaticDate(n, name, x.Source)
	}
	return x
}

// form reads zeebe:formDefinition.
func (pb *processBuilder) form(n *node, native bool) *Form {
	d := extension(n, "formDefinition")
	if d == nil {
		return nil
	}
	f := &Form{Key: d.attr("formKey"), ID: pb.expression(d, "formId", d.attr("formId"), staticOrFEEL)}
	f.ExternalReference = pb.expression(d, "externalReference", d.attr("externalReference"), staticOrFEEL)
	f.Binding, f.VersionTag = pb.binding(d)
	other := "formKey"
	if native {
		other = "externalReference"
	}
	if (strings.TrimSpace(d.attr("formId")) == "") == (strings.TrimSpace(d.attr(other)) == "") {
		kind := "user tasks whose work is a job and start events"
		if native {
			kind = "native user tasks (zeebe:userTask)"
		}
		pb.addf(d, "expected exactly one of formId and %s, which must not be blank; that is what %s take", other, kind)
	}
	return f
}

func (pb *processBuilder) readScriptTask(e *Element, n *node) {
	s := extension(n, "script")
	e.Job = pb.job(n)
	if (s == nil) == (e.Job == nil) {
		pb.addf(n, "a script task needs exactly one of zeebe:script (a FEEL expression) and zeebe:taskDefinition (a job)")
	}
	if s == nil {
		return
	}
	e.Script = &Script{
		Expr:           pb.requiredExpression(s, "expression", s.attr("expression"), feelOnly),
		ResultVariable: pb.requiredVariableName(s, "resultVariable"),
	}
}

// requiredVariableName reads a variable name and reports a problem if it is empty.
func (pb *processBuilder) requiredVariableName(n *node, attr string) string {
	name := n.attr(attr)
	if name == "" {
		pb.addf(n, "%s must be present and not empty", attr)
	}
	return name
}

func (pb *processBuilder) readBusinessRuleTask(e *Element, n *node) {
	d := extension(n, "calledDecision")
	e.Job = pb.job(n)
	if (d == nil) == (e.Job == nil) {
		pb.addf(n, "a business rule task needs exactly one of zeebe:calledDecision and zeebe:taskDefinition (a job)")
	}
	if d == nil {
		return
	}
	e.Decision = &CalledDecision{
		ID:             pb.requiredExpression(d, "decisionId", d.attr("decisionId"), staticOrFEEL),
		ResultVariable: pb.requiredVariableName(d, "resultVariable"),
	}
	binding, tag := pb.binding(d)
	e.Decision.Binding, e.Decision.VersionTag = binding, pb.expression(d, "versionTag", tag, staticOrFEEL)
}

func (pb *processBuilder) readCallActivity(e *Element, n *node) {
	c := extension(n, "calledElement")
	if c == nil {
		pb.addf(n, "a call activity needs zeebe:calledElement in its extension elements, which names the process")
		return
	}
	pb.checkBooleans(c, "propagateAllParentVariables", "propagateAllChildVariables")
	e.Called = &CalledElement{
		ProcessID:          pb.requiredExpression(c, "processId", c.attr("processId"), staticOrFEEL),
		PropagateAllParent: boolAttr(c, "propagateAllParentVariables", true),
		PropagateAllChild:  boolAttr(c, "propagateAllChildVariables", true),
	}
	e.Called.Binding, e.Called.VersionTag = pb.binding(c)
	if source, ok := c.lookupAttr("businessId"); ok {
		id := pb.expression(c, "businessId", source, staticOrFEEL)
		if length := utf8.RuneCountInString(id.Source); id.Static && length > MaxBusinessIDLength {
			pb.addf(c, "businessId has %d characters; expected at most %d", length, MaxBusinessIDLength)
		}
		e.Called.BusinessID = &id
	}
}

func (pb *processBuilder) readAdHoc(e *Element, n *node) {
	a := &AdHoc{CancelRemaining: boolAttr(n, "cancelRemainingInstances", true)}
	e.AdHoc = a
	e.Job = pb.job(n)
	if e.Job != nil && !a.CancelRemaining {
		pb.addf(n, "cancelRemainingInstances=\"false\" may not be given together with zeebe:taskDefinition: the job's "+
			"worker decides whether to cancel the remaining instances")
	}
	if c := n.child("completionCondition"); c != nil {
		a.CompletionCondition = pb.requiredExpression(n, "completionCondition", c.content(), feelOnly)
		if e.Job != nil {
			pb.addf(n, "completionCondition may not be given together with zeebe:taskDefinition: the job's worker decides "+
				"when the work is complete")
		}
	}
	if z := extension(n, "adHoc"); z != nil {
		a.ActiveElements = pb.expression(z, "activeElementsCollection", z.attr("activeElementsCollection"), feelOnly)
		if e.Job != nil && !a.ActiveElements.IsZero() {
			pb.addf(z, "activeElementsCollection may not be given together with zeebe:taskDefinition: the job's worker "+
				"decides what starts")
		}
		a.OutputCollection = z.attr("outputCollection")
		a.OutputElement = pb.expression(z, "outputElement", z.attr("outputElement"), feelOnly)
		pb.requireBothOrNeither(z, "outputCollection", a.OutputCollection, "outputElement", a.OutputElement.Source)
	}
	for _, c := range e.Inner.Children {
		if len(c.Incoming) == 0 && c.Type != EventSubProcess && c.Type != BoundaryEvent && !c.ForCompensation {
			a.Activities = append(a.Activities, c)
		}
	}
}
