package client

import (
	"encoding/json"
	"reflect"
	"testing"
)

func TestUnionsInResponsesDecodeToTheirVariant(t *testing.T) {
	const unknown = `{"waitStateType":"WEATHER","sunny":true}`
	for details, want := range map[string]WaitStateDetails{
		`{"waitStateType":"SIGNAL","signalName":"go"}`: SignalWaitStateDetails{SignalName: "go"},
		unknown: UnknownVariant{Type: "WEATHER", JSON: json.RawMessage(unknown)},
		`null`:  nil,
	} {
		var got ElementInstanceWaitStateResult
		err := json.Unmarshal([]byte(`{"elementId":"wait","details":`+details+`}`), &got)
		if err != nil || got.ElementID != "wait" || !reflect.DeepEqual(got.Details, want) {
			t.Errorf("%s: got %+v, %v", details, got, err)
		}
	}
}
