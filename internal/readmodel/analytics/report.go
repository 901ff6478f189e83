package analytics

// Report holds the figures of one period. Started, Active, Intervals' counts, Ages and OpenIncidents describe the
// volume of work. Everything else covers the instances that finished in the period.
type Report struct {
	Started       int64            `json:"started"`
	Active        int64            `json:"active"` // at the end of the period
	Intervals     []Interval       `json:"intervals"`
	Ages          Histogram        `json:"ages"`          // of the instances that are active now
	OpenIncidents map[string]int64 `json:"openIncidents"` // now, by element

	Canceled     int64 `json:"canceled"`
	WithIncident int64 `json:"withIncident"`

	// These fields cover only completed instances.
	Completed       Durations       `json:"completed"`
	Histogram       Histogram       `json:"histogram"` // ignores Options.Duration
	WithinTarget    int64           `json:"withinTarget"`
	WithoutUserTask int64           `json:"withoutUserTask"`
	Variants        []*Variant      `json:"variants"` // the most frequent ones
	VariantCount    int             `json:"variantCount"`
	SlowFrom        int64           `json:"slowFrom"` // the duration at which the slowest 10 % begin
	Outcomes        []Outcome       `json:"outcomes"`
	Values          []VariableValue `json:"values"` // sorted by name and value

	Elements  map[string]*Element   `json:"elements"`
	Flows     map[string]int64      `json:"flows"`
	Tasks     map[string]*TaskTimes `json:"tasks"` // by element
	Groups    map[string]*TaskTimes `json:"groups"`
	Assignees map[string]*TaskTimes `json:"assignees"`
	Incidents []*Incidents          `json:"incidents"`
	Decisions map[string]*Decision  `json:"decisions"`

	// Truncated names the parts that had too many distinct entries: variants, variables, groups or assignees.
	Truncated map[string]bool `json:"truncated"`
	// Hidden names the parts of which the caller may not see everything: tasks, assignees or decisions.
	Hidden map[string]bool `json:"hidden"`
}

// Interval is a part of the period, such as a day.
type Interval struct {
	Range
	Started   int64     `json:"started"`
	Finished  int64     `json:"finished"`
	Active    int64     `json:"active"` // at its end
	Completed Durations `json:"completed"`
}

// Element summarizes the executions of a BPMN element.
type Element struct {
	Executions int64     `json:"executions"`
	Repeats    int64     `json:"repeats"`
	Terminated int64     `json:"terminated"` // the executions that were interrupted or canceled
	Durations  Durations `json:"durations"`
}

// Variant summarizes the instances that took the same set of sequence flows.
type Variant struct {
	ID        string    `json:"id"`
	Flows     []string  `json:"flows"`
	EndEvents []string  `json:"endEvents"`
	Completed Durations `json:"completed"`
}

// TaskTimes summarizes completed user tasks.
type TaskTimes struct {
	Count       int64     `json:"count"`
	Unassigned  Durations `json:"unassigned"`
	Assigned    Durations `json:"assigned"`
	WithDueDate int64     `json:"withDueDate"`
	Overdue     int64     `json:"overdue"`
}

func (t *TaskTimes) add(task *Fact) {
	t.Count++
	t.Unassigned.Add(task.Values[0])
	t.Assigned.Add(task.Values[1])
	if overdue := task.Values[2]; overdue != Unknown {
		t.WithDueDate++
		t.Overdue += overdue
	}
}

// Incidents summarizes the incidents of one type at one element.
type Incidents struct {
	ElementID string    `json:"elementId"`
	ErrorType string    `json:"errorType"`
	Count     int64     `json:"count"`
	Resolved  Durations `json:"resolved"`
}

// Decision counts the successful evaluations of a decision table.
type Decision struct {
	Name        string  `json:"name"`
	Evaluations int64   `json:"evaluations"`
	Rules       []*Rule `json:"rules"`
}

// Rule counts the hits of a DMN rule. Index 0 stands for the evaluations in which no rule matched.
type Rule struct {
	ID    string `json:"id"`
	Index int32  `json:"index"`
	Hits  int64  `json:"hits"`
}
