package projection

import (
	"testing"

	"github.com/tutti-io/tutti/internal/codectest"
)

func TestNestedStructsCanGainFields(t *testing.T) {
	codectest.CheckNested(t, new(decisionExtra), new(jobExtra), new(taskExtra))
}
