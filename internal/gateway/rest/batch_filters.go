package rest

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// applicableStates maps the types of batch operations on process instances to the states that they accept.
var applicableStates = map[string][]any{
	record.BatchCancel:  {engine.StateActive, engine.StateSuspended},
	record.BatchSuspend: {engine.StateActive},
	record.BatchResume:  {engine.StateSuspended},
	record.BatchResolve: {engine.StateActive},
	record.BatchMigrate: {engine.StateActive},
	record.BatchModify:  {engine.StateActive},
	record.BatchDelete:  {"COMPLETED", "TERMINATED"},
}

// checkBatchFilter returns a 400 problem if q is not a valid selection for a batch operation type. The API reference
// ignores conditions that contradict the operation. They are rejected here, because that would widen the selection.
func checkBatchFilter(batchType string, q search.Query) error {
	if matchesEverything(q) {
		return invalidField("filter", "must have at least one condition, because an empty filter selects everything")
	}
	if batchType == record.BatchCancel {
		return cmp.Or(rejectEmptyStrings(q), checkCancellationFilter(q), checkStateFilter(batchType, q))
	}
	return cmp.Or(rejectEmptyStrings(q), checkStateFilter(batchType, q))
}

// matchesEverything reports whether q restricts nothing. An empty $or branch matches every row.
func matchesEverything(q search.Query) bool {
	isEmpty := func(conditions []search.Condition) bool { return len(conditions) == 0 }
	return isEmpty(q.Conditions) && (len(q.Or) == 0 || slices.ContainsFunc(q.Or, isEmpty))
}

// rejectEmptyStrings returns a 400 problem if q selects by an empty string. That is usually an unset variable of the
// caller, and it would match every row that has no value in the field.
func rejectEmptyStrings(q search.Query) error {
	for _, c := range append(slices.Concat(q.Or...), q.Conditions...) {
		isEmpty := func(v any) bool { // nearly every error message contains the phrase " "
			text, isText := v.(string)
			return isText && (text == "" || c.Field == "errorMessage" && strings.TrimSpace(text) == "")
		}
		if (c.Op == search.Eq || c.Op == search.In || c.Op == search.Like) && slices.ContainsFunc(c.Values, isEmpty) {
			return invalidField("filter", "must not compare "+c.Field+" with an empty string in a batch operation: "+
				`set a value, or use {"$exists": false} to select items without one`)
		}
	}
	return nil
}

// checkCancellationFilter rejects a query that names a state of ended instances, or that selects only child instances.
func checkCancellationFilter(q search.Query) error {
	for _, c := range q.Conditions {
		if c.Field == "parentProcessInstanceKey" && !acceptsValue(c, nil) {
			return invalidField("filter.parentProcessInstanceKey", "must not require a parent in a cancellation, "+
				"because only root process instances can be canceled: select the root instances instead")
		}
		if c.Field != "state" || c.Op != search.Eq && c.Op != search.In {
			continue
		}
		for _, state := range c.Values {
			if !slices.Contains(applicableStates[record.BatchCancel], state) {
				return invalidField("filter.state", fmt.Sprintf("must be ACTIVE or SUSPENDED in a cancellation, found %v", state))
			}
		}
	}
	return nil
}

// checkStateFilter rejects a query that excludes all applicableStates of a batch operation type.
func checkStateFilter(batchType string, q search.Query) error {
	states, isRestricted := applicableStates[batchType]
	isSelected := func(state any) bool {
		return !slices.ContainsFunc(q.Conditions, func(c search.Condition) bool {
			return c.Field == "state" && !acceptsValue(c, state)
		})
	}
	if isRestricted && !slices.ContainsFunc(states, isSelected) {
		return invalidField("filter.state", fmt.Sprintf(
			"must include one of the states %v, because the operation applies to no others: change or omit it", states))
	}
	return nil
}

// acceptsValue reports whether c can match a field that has the given enum value, or no value for nil.
func acceptsValue(c search.Condition, value any) bool {
	switch c.Op {
	case search.Eq, search.In:
		return slices.Contains(c.Values, value)
	case search.Neq, search.NotIn:
		return !slices.Contains(c.Values, value)
	case search.Exists:
		return c.Values[0] == (value != nil)
	case search.Like:
		pattern := strings.ToUpper(strings.TrimPrefix(fmt.Sprint(c.Values[0]), "(?i)"))
		matches, _ := path.Match(pattern, fmt.Sprint(value)) // a malformed pattern matches no enum value
		return matches
	}
	return value != nil
}
