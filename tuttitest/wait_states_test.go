package tuttitest_test

import (
	"testing"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

func TestWaitStatesOfAnElement(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/chat.bpmn")
	c.Start("chat", nil)
	got := c.Start("chat", nil).WaitStates("answer")
	if len(got) != 1 || got[0].(client.JobWaitStateDetails).JobType != "answer" {
		t.Errorf("got %+v", got)
	}
}
