package engine

import (
	"testing"

	"github.com/tutti-io/tutti/internal/codectest"
)

func TestNestedStructsCanGainFields(t *testing.T) {
	codectest.CheckNested(t, new(signalProgress), new(changeSet), new(stepRow))
}
