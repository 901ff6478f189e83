package transfer_test

import (
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/cli/transfer"
	"github.com/tutti-io/tutti/tuttitest"
)

// copied takes over what runs, and gives what was told, by the key there.
func copied(t *testing.T, from, to *tuttitest.Cluster) map[string]transfer.Item {
	t.Helper()
	told := map[string]transfer.Item{}
	all := transfer.Transfer{From: from.Client(), To: to.Client(), Told: func(i transfer.Item) { told[i.Key] = i }}
	needed, err := all.Needed(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := all.Models(t.Context(), func(p client.ProcessDefinitionResult) bool { return needed[p.ProcessDefinitionKey] }); err != nil {
		t.Fatal(err)
	}
	if err := all.Instances(t.Context()); err != nil {
		t.Fatal(err)
	}
	to.WaitIdle()
	return told
}

const (
	head = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">`
	// Two branches, which have to come together before the end.
	branches = head + `<process id="branches" isExecutable="true"><startEvent id="s"/><parallelGateway id="split"/>
  <userTask id="a"><extensionElements><zeebe:userTask/></extensionElements></userTask>
  <userTask id="b"><extensionElements><zeebe:userTask/></extensionElements></userTask><parallelGateway id="join"/><endEvent id="e"/>
  <sequenceFlow id="f1" sourceRef="s" targetRef="split"/><sequenceFlow id="f2" sourceRef="split" targetRef="a"/><sequenceFlow id="f3" sourceRef="split" targetRef="b"/>
  <sequenceFlow id="f4" sourceRef="a" targetRef="join"/><sequenceFlow id="f5" sourceRef="b" targetRef="join"/><sequenceFlow id="f6" sourceRef="join" targetRef="e"/></process></definitions>`
	// A sub-process with a variable of its own.
	inside = head + `<process id="inside" isExecutable="true"><startEvent id="s"/><subProcess id="sub">
  <extensionElements><zeebe:ioMapping><zeebe:input source="=1" target="own"/></zeebe:ioMapping></extensionElements>
  <startEvent id="t"/><userTask id="a"><extensionElements><zeebe:userTask/></extensionElements></userTask><sequenceFlow id="f2" sourceRef="t" targetRef="a"/></subProcess>
  <sequenceFlow id="f1" sourceRef="s" targetRef="sub"/></process></definitions>`
)

func TestInstancesGoOnElsewhere(t *testing.T) {
	from, to := tuttitest.New(t), tuttitest.New(t)
	from.DeployText("branches.bpmn", branches)
	old := from.Start("branches", tuttitest.Vars{"order": "A-1", "total": 12.50})
	old.Task("b").Assign("ada")
	from.DeployText("branches.bpmn", strings.ReplaceAll(branches, `id="e"`, `id="e" name="Done"`)) // of which no instance runs

	told := copied(t, from, to)
	if item := told[string(old.Key())]; item.Here == "" || item.Left != "" {
		t.Fatalf("%+v, want the instance taken over", item)
	}
	here := to.Instance("branches").WaitsOnlyAt("a", "b").HasVariables(tuttitest.Vars{"order": "A-1", "total": 12.5})
	here.Task("b").IsAssignedTo("ada").Complete(nil)
	here.Task("a").Complete(nil)
	here.IsCompleted()
	old.WaitsOnlyAt("a", "b") // nothing changed there

	if item := copied(t, from, to)[string(old.Key())]; !strings.Contains(item.Left, "before") {
		t.Errorf("%+v, want that it is not taken over twice", item)
	}
	versions, err := to.Client().SearchProcessDefinitions(t.Context(), client.ProcessDefinitionSearchQuery{})
	if err != nil || len(versions.Items) != 2 {
		t.Errorf("%v, %v, want the two versions once", versions, err)
	}
}

func TestInstancesThatCannotBeginElsewhere(t *testing.T) {
	from, to := tuttitest.New(t), tuttitest.New(t)
	from.DeployText("branches.bpmn", branches)
	from.DeployText("inside.bpmn", inside)
	from.Deploy("../../../tuttitest/testdata/order.bpmn")
	from.OnDecision("discount").Returns(0)
	from.OnProcess("shipping").Completes(nil)
	half := from.Start("branches", nil)
	half.Task("a").Complete(nil)
	scope := from.Start("inside", nil)
	fine := from.Start("order", tuttitest.Vars{"orderId": "A-1", "amount": 5})

	told := copied(t, from, to)
	for key, why := range map[client.ProcessInstanceKey]string{half.Key(): "join", scope.Key(): "own", fine.Key(): ""} {
		if item := told[string(key)]; !strings.Contains(item.Left, why) || (why == "") != (item.Left == "") {
			t.Errorf("%+v, want left for %q", item, why)
		}
	}
	if n := len(to.Instances("branches")) + len(to.Instances("inside")); n != 0 {
		t.Errorf("%d instances were made of those that were left", n)
	}
	to.Instance("order").WaitsOnlyAt("charge")
}

// level lets two clusters go on from the same key, which those that served other tests before do not: a message takes one.
func level(t *testing.T, one, other *tuttitest.Cluster) {
	t.Helper()
	next := func(c *tuttitest.Cluster) int64 {
		sent, err := c.Client().PublishMessage(t.Context(), client.MessagePublicationRequest{Name: "nobody waits"})
		if err != nil {
			t.Fatal(err)
		}
		key, err := strconv.ParseInt(string(sent.MessageKey), 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		return key
	}
	for a, b := next(one), next(other); a != b; {
		if a < b {
			a = next(one)
		} else {
			b = next(other)
		}
	}
}

// TestKeysThatTwoClustersShare belong to different instances, as keys begin anew in each cluster; and one cluster by two names has nothing to copy.
func TestKeysThatTwoClustersShare(t *testing.T) {
	one, other, to := tuttitest.New(t), tuttitest.New(t, tuttitest.At(time.Date(2026, 5, 6, 7, 8, 9, 0, time.UTC))), tuttitest.New(t)
	level(t, one, other)
	var keys []client.ProcessInstanceKey
	for _, from := range []*tuttitest.Cluster{one, other} {
		from.DeployText("branches.bpmn", branches)
		keys = append(keys, from.Start("branches", nil).Key())
	}
	if keys[0] != keys[1] {
		t.Fatalf("the instances have the keys %s and %s, want the same", keys[0], keys[1])
	}
	copied(t, one, to)
	copied(t, other, to)
	if n := len(to.Instances("branches")); n != 2 {
		t.Errorf("%d instances came, want that of each cluster", n)
	}
	if item := copied(t, one, one)[string(keys[0])]; !strings.Contains(item.Left, "the same cluster") || len(one.Instances("branches")) != 1 {
		t.Errorf("%+v: there are %d instances of one", item, len(one.Instances("branches")))
	}
}

// TestDecisionsThatWereChangedHere stay the newest when somebody copies again.
func TestDecisionsThatWereChangedHere(t *testing.T) {
	from, to := tuttitest.New(t), tuttitest.New(t)
	table, err := os.ReadFile("../../../client/testdata/discount.dmn")
	if err != nil {
		t.Fatal(err)
	}
	from.DeployText("discount.dmn", string(table))
	copied(t, from, to)
	to.DeployText("discount.dmn", strings.Replace(string(table), "<definitions ", "<!-- changed here --><definitions ", 1))
	copied(t, from, to)
	found, err := to.Client().SearchDecisionRequirements(t.Context(), client.DecisionRequirementsSearchQuery{})
	if err != nil || len(found.Items) != 2 {
		t.Errorf("%d versions, %v, want the one that came and the one of here", len(found.Items), err)
	}
}
