package modification

import "testing"

func TestSizeCountsVariablesOfActivationsAndMoves(t *testing.T) {
	cmd := ModifyInstance{
		Activate: []Activation{{Variables: []ScopedVariables{{Variables: []byte(`{"a":1}`)}}}},
		Move:     []Movement{{To: Activation{Variables: []ScopedVariables{{Variables: []byte(`{"b":22}`)}}}}},
	}
	if got, want := cmd.Size(), 7+8; got != want {
		t.Errorf("Size() = %d, want %d", got, want)
	}
}
