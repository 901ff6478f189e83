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
	got := c.Start("chat", nil).WaitStates("answer") // a multi-instance task with two items
	if len(got) != 2 || got[0].(client.JobWaitStateDetails).JobType != "answer" {
		t.Errorf("got %+v", got)
	}
}
