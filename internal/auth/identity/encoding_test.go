package identity

import (
	"testing"

	"github.com/tutti-io/tutti/internal/codectest"
)

func TestNestedStructsCanGainFields(t *testing.T) {
	codectest.CheckNested(t, new(Container), new(Membership), new(Authorization))
}
