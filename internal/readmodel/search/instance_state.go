package search

import (
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// instanceStateField returns the state field of process instances. It repeats the conditions of the partial indexes of
// suspended and of running instances, so that they apply.
func instanceStateField() *field {
	plain, f := internedField("state", "t.state"), internedField("state", "t.state")
	suspended := fmt.Sprintf("t.state >= %d", projection.FirstUnseededText)
	f.where = func(b *builder, c Condition) error {
		switch {
		case selectsRunning(c):
			b.WriteString("(t.state = " + activeLiteral + " OR " + suspended + ")")
		case (c.Op == Eq || c.Op == In) && slices.Equal(c.Values, []any{"SUSPENDED"}):
			b.WriteString(suspended)
		default:
			return plain.writeCondition(b, c)
		}
		return nil
	}
	return f
}

// selectsRunning reports whether a condition selects exactly the active and the suspended instances.
func selectsRunning(c Condition) bool {
	return c.Field == "state" && c.Op == In && len(c.Values) == 2 &&
		slices.Contains(c.Values, "ACTIVE") && slices.Contains(c.Values, "SUSPENDED")
}
