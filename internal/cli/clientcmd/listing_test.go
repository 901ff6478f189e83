package clientcmd

import (
	"encoding/json"
	"fmt"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/tuttitest"
)

// Each instance of this model has one user task and one job, and n incidents.
const listingModel = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
 xmlns:z="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t"><process id="p" isExecutable="true">
<startEvent id="s"/><sequenceFlow id="f1" sourceRef="s" targetRef="a"/>
<sequenceFlow id="f2" sourceRef="s" targetRef="b"/><sequenceFlow id="f3" sourceRef="s" targetRef="c"/>
<userTask id="a"><extensionElements><z:userTask/></extensionElements></userTask>
<serviceTask id="b"><extensionElements><z:taskDefinition type="work"/></extensionElements></serviceTask>
<serviceTask id="c"><extensionElements><z:taskDefinition type="=missing"/></extensionElements>
<multiInstanceLoopCharacteristics><extensionElements><z:loopCharacteristics inputCollection="=for i in 1..n return i"/>
</extensionElements></multiInstanceLoopCharacteristics></serviceTask></process></definitions>`

// listingCluster deploys listingModel and returns a function that runs a command and returns its output.
func listingCluster(t *testing.T) func(string) string {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("p.bpmn", []byte(listingModel), 0o600); err != nil {
		t.Fatal(err)
	}
	c := tuttitest.New(t)
	server := httptest.NewServer(c.Handler())
	t.Cleanup(server.Close)
	p := &testShell{cluster: c, address: server.URL, other: sourceAddress, profiles: "profiles.json"}
	p.run(t, "tutti deploy p.bpmn")
	return func(command string) string {
		c.WaitIdle()
		return p.run(t, "tutti "+command)
	}
}

func TestListsAreCompleteOrWarn(t *testing.T) {
	run := listingCluster(t)
	for range 60 {
		run("start p n=1")
	}
	for _, command := range []string{"ps p", "incidents", "jobs", "tasks", "list pi"} {
		var items []any
		if err := json.Unmarshal([]byte(run(command+" --json")), &items); err != nil || len(items) != 60 {
			t.Errorf("%s --json: %d items, want 60 (%v)", command, len(items), err)
		}
		for flags, want := range map[string]string{
			"--quiet":            "60 lines, warning false",
			"--quiet --limit 60": "60 lines, warning false",
			"--quiet --limit 59": "59 lines, warning false",
			"--limit 0":          "61 lines, warning false",
			"":                   "52 lines, warning true",
		} {
			out := run(command + " " + flags)
			got := fmt.Sprintf("%d lines, warning %t", strings.Count(out, "\n"), strings.Contains(out, "--limit 0"))
			if got != want {
				t.Errorf("%s %s: %s, want %s", command, flags, got, want)
			}
		}
	}
}

func TestCommandsReadAllPages(t *testing.T) {
	run := listingCluster(t)
	run("start p n=1005")
	for _, c := range [][2]string{
		{"list inc --quiet", "\n"}, {"incidents --quiet", "\n"}, {"get $1", " at c: "}, {"get $1", "c (service task)"},
		{"resolve $1", "Resolved"},
	} {
		if got := strings.Count(run(c[0]), c[1]); got != 1005 {
			t.Errorf("%s prints %q %d times, want 1005", c[0], c[1], got)
		}
	}
}

func TestListsRejectInvalidArguments(t *testing.T) {
	run := listingCluster(t)
	for command, want := range map[string]string{
		"ps typo":              "[status 3]",
		"incidents typo -q":    "[status 3]",
		"processes typo":       "[status 3]",
		"tasks --process typo": "[status 3]",
		"incidents p":          "No incidents.",
		"ps --limit -1":        "[status 2]",
		"list pi --all":        "[status 2]",
		"list pi --between 2026-01-01.. --date-field typo": "[status 2]",
	} {
		if got := run(command); !strings.HasSuffix(got, want+"\n") {
			t.Errorf("%s: %q, want %s", command, got, want)
		}
	}
}
