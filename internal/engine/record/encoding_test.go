package record

import (
	"testing"

	"github.com/tutti-io/tutti/internal/codectest"
)

func TestNestedStructsCanGainFields(t *testing.T) {
	for kind := range 256 {
		if r := New(Kind(kind)); r != nil {
			codectest.CheckNested(t, r)
		}
	}
}
