package cluster

import (
	"reflect"
	"testing"
)

// Strings such as the names of uploaded files are not always UTF-8.
func TestWirePreservesInvalidUTF8(t *testing.T) {
	want := []string{"pr\xfcfung.bpmn"}
	encoded, err := encodeResponse(want, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := encoded.decode(); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, %v, want %q", got, err, want)
	}
}
