package engine

import (
	"testing"

	"github.com/tutti-io/tutti/internal/codectest"
)

func TestNestedStructsCanGainFields(t *testing.T) {
	codectest.CheckNested(t, new(batchPlan), new(install), new(sweep), new(signalReach), new(varChanges),
		new(trek), new(row), new(replica))
}
