package state

import (
	"testing"

	"github.com/tutti-io/tutti/internal/codectest"
)

func TestNestedStructsCanGainFields(t *testing.T) {
	codectest.CheckNested(t, new(BatchOperation), new(Definition), new(Resource), new(Decision), new(Process),
		new(Instance), new(Transition), new(loopItems))
}
