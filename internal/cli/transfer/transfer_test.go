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

// runImport copies models and instances and returns the reported items by source key.
func runImport(t *testing.T, from, to *tuttitest.Cluster) map[string]transfer.Item {
	t.Helper()
	reported := map[string]transfer.Item{}
	all := transfer.Transfer{From: from.Client(), To: to.Client(), OnItem: func(i transfer.Item) { reported[i.Key] = i }}
	needed, err := all.VersionsInUse(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if err := all.CopyModels(t.Context(), func(p client.ProcessDefinitionResult) bool {
		return needed[p.ProcessDefinitionKey]
	}); err != nil {
		t.Fatal(err)
	}
	if err := all.CopyInstances(t.Context()); err != nil {
		t.Fatal(err)
	}
	to.WaitIdle()
	return reported
}

const (
	head = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" ` +
		`xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">`
	// Two parallel branches with a join.
	branches = head + `<process id="branches" isExecutable="true"><startEvent id="s"/><parallelGateway id="split"/>
  <userTask id="a"><extensionElements><zeebe:userTask/></extensionElements></userTask>
  <userTask id="b"><extensionElements><zeebe:userTask/></extensionElements></userTask><parallelGateway id="join"/><endEvent id="e"/>
  <sequenceFlow id="f1" sourceRef="s" targetRef="split"/><sequenceFlow id="f2" sourceRef="split" targetRef="a"/><sequenceFlow id="f3" sourceRef="split" targetRef="b"/>
  <sequenceFlow id="f4" sourceRef="a" targetRef="join"/><sequenceFlow id="f5" sourceRef="b" targetRef="join"/><sequenceFlow id="f6" sourceRef="join" targetRef="e"/></process></definitions>`
	// A sub-process with a local variable.
	inside = head + `<process id="inside" isExecutable="true"><startEvent id="s"/><subProcess id="sub">
  <extensionElements><zeebe:ioMapping><zeebe:input source="=1" target="own"/></zeebe:ioMapping></extensionElements>
  <startEvent id="t"/><userTask id="a"><extensionElements><zeebe:userTask/></extensionElements></userTask><sequenceFlow id="f2" sourceRef="t" targetRef="a"/></subProcess>
  <sequenceFlow id="f1" sourceRef="s" targetRef="sub"/></process></definitions>`
)

func TestImportedInstancesContinue(t *testing.T) {
	from, to := tuttitest.New(t), tuttitest.New(t)
	from.DeployText("branches.bpmn", branches)
	old := from.Start("branches", tuttitest.Vars{"order": "A-1", "total": 12.50})
	old.Task("b").Assign("ada")
	// Version 2 has no instances.
	from.DeployText("branches.bpmn", strings.ReplaceAll(branches, `id="e"`, `id="e" name="Done"`))

	reported := runImport(t, from, to)
	if item := reported[string(old.Key())]; item.TargetKey == "" || item.SkipReason != "" {
		t.Fatalf("%+v, want the instance imported", item)
	}
	target := to.Instance("branches").WaitsOnlyAt("a", "b").HasVariables(tuttitest.Vars{"order": "A-1", "total": 12.5})
	target.Task("b").IsAssignedTo("ada").Complete(nil)
	target.Task("a").Complete(nil)
	target.IsCompleted()
	old.WaitsOnlyAt("a", "b") // the source is unchanged

	if item := runImport(t, from, to)[string(old.Key())]; !strings.Contains(item.SkipReason, "already imported") {
		t.Errorf("%+v, want that it is not imported twice", item)
	}
	versions, err := to.Client().SearchProcessDefinitions(t.Context(), client.ProcessDefinitionSearchQuery{})
	if err != nil || len(versions.Items) != 2 {
		t.Errorf("%v, %v, want the two versions once", versions, err)
	}
}

func TestUnsupportedInstancesAreSkipped(t *testing.T) {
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

	reported := runImport(t, from, to)
	for key, why := range map[client.ProcessInstanceKey]string{half.Key(): "join", scope.Key(): "own", fine.Key(): ""} {
		if item := reported[string(key)]; !strings.Contains(item.SkipReason, why) || (why == "") != (item.SkipReason == "") {
			t.Errorf("%+v, want skip reason %q", item, why)
		}
	}
	if n := len(to.Instances("branches")) + len(to.Instances("inside")); n != 0 {
		t.Errorf("%d skipped instances were imported", n)
	}
	to.Instance("order").WaitsOnlyAt("charge")
}

// alignKeys publishes messages until both clusters, which may be reused from other tests, generate the same next key.
func alignKeys(t *testing.T, one, other *tuttitest.Cluster) {
	t.Helper()
	next := func(c *tuttitest.Cluster) int64 {
		sent, err := c.Client().PublishMessage(t.Context(), client.MessagePublicationRequest{Name: "unused"})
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

func TestImportDistinguishesEqualKeysOfTwoClusters(t *testing.T) {
	one, other, to := tuttitest.New(t), tuttitest.New(t, tuttitest.At(time.Date(2026, 5, 6, 7, 8, 9, 0, time.UTC))),
		tuttitest.New(t)
	alignKeys(t, one, other)
	var keys []client.ProcessInstanceKey
	for _, from := range []*tuttitest.Cluster{one, other} {
		from.DeployText("branches.bpmn", branches)
		keys = append(keys, from.Start("branches", nil).Key())
	}
	if keys[0] != keys[1] {
		t.Fatalf("the instances have the keys %s and %s, want the same", keys[0], keys[1])
	}
	runImport(t, one, to)
	runImport(t, other, to)
	if n := len(to.Instances("branches")); n != 2 {
		t.Errorf("imported %d instances, want 2", n)
	}
	if item := runImport(t, one, one)[string(keys[0])]; !strings.Contains(item.SkipReason, "the same cluster") ||
		len(one.Instances("branches")) != 1 {
		t.Errorf("%+v: there are %d instances of one", item, len(one.Instances("branches")))
	}
}

func TestReimportKeepsNewerTargetDecision(t *testing.T) {
	from, to := tuttitest.New(t), tuttitest.New(t)
	table, err := os.ReadFile("../../../client/testdata/discount.dmn")
	if err != nil {
		t.Fatal(err)
	}
	from.DeployText("discount.dmn", string(table))
	runImport(t, from, to)
	to.DeployText("discount.dmn", strings.Replace(string(table), "<definitions ", "<!-- changed here --><definitions ", 1))
	runImport(t, from, to)
	found, err := to.Client().SearchDecisionRequirements(t.Context(), client.DecisionRequirementsSearchQuery{})
	if err != nil || len(found.Items) != 2 {
		t.Errorf("got %d versions, %v; want 2", len(found.Items), err)
	}
}
