package cluster

import (
	"bytes"
	"os"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/deployment"
)

func TestForwardedDeploymentRoundTrips(t *testing.T) {
	content, err := os.ReadFile("testdata/one-task.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	cmd, rejection := deployment.Prepare("acme", []*deployment.File{{Name: "one-task.bpmn", Content: content}})
	if rejection != nil {
		t.Fatal(rejection)
	}
	name, encoded, err := encodeValue(commandTypes, cmd)
	if err != nil {
		t.Fatal(err)
	}
	decoded, err := decodeValue(commandTypes, name, encoded)
	if err != nil {
		t.Fatal(err)
	}
	got := decoded.(*deployment.Deploy)
	if got.Tenant != "acme" || len(got.Files) != 1 || !bytes.Equal(got.Files[0].Content, content) {
		t.Errorf("got %+v, want the original tenant and file", got)
	}
}
