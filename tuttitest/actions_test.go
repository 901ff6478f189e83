package tuttitest_test

import (
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

const rates = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n"><decision id="rate" name="Rate">
<decisionTable id="t" hitPolicy="FIRST"><input id="i"><inputExpression id="e"><text>days</text></inputExpression></input><output id="o" name="rate"/>
<rule id="r1"><inputEntry id="a1"><text>&gt; 30</text></inputEntry><outputEntry id="b1"><text>0.2</text></outputEntry></rule>
<rule id="r2"><inputEntry id="a2"><text>-</text></inputEntry><outputEntry id="b2"><text>0.1</text></outputEntry></rule></decisionTable></decision></definitions>`

func TestStandaloneDecision(t *testing.T) {
	c := tuttitest.New(t)
	c.DeployText("rates.dmn", rates)
	c.Evaluate("rate", tuttitest.Vars{"days": 31}).HasResult(0.2).MatchedRules(1)
	c.Evaluate("rate", tuttitest.Vars{"days": 2}).HasResult(0.1).MatchedRules(2)
	got := captureFailures(t, func(inner testing.TB) {
		c := c.In(inner)
		c.Evaluate("rate", tuttitest.Vars{"days": 2}).HasResult(0.2)
		c.Evaluate("rates", nil)
	})
	if len(got.errors) != 2 || got.errors[0] != "decision rate: expected the result 0.2, but it is 0.1" || !got.fatal ||
		!strings.Contains(got.errors[1], "evaluating decision rates: ") {
		t.Errorf("%q", got.errors)
	}
}

const contract = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="n">
<message id="m" name="signed"><extensionElements><zeebe:subscription correlationKey="=number"/></extensionElements></message>
<process id="contract" isExecutable="true"><startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="fill"/>
<userTask id="fill"><extensionElements><zeebe:userTask/><zeebe:formDefinition formId="terms"/></extensionElements></userTask>
<sequenceFlow id="b" sourceRef="fill" targetRef="signed"/><intermediateCatchEvent id="signed"><messageEventDefinition id="md" messageRef="m"/></intermediateCatchEvent>
<sequenceFlow id="c" sourceRef="signed" targetRef="end"/><endEvent id="end"/></process></definitions>`

func TestCorrelateAndHasForm(t *testing.T) {
	c := tuttitest.New(t)
	c.DeployText("terms.form", `{"id": "terms", "type": "default", "components": []}`)
	c.DeployText("contract.bpmn", contract)
	it := c.Start("contract", tuttitest.Vars{"number": "C-1"})
	it.Task("fill").HasForm("terms").Complete(nil)
	got := captureFailures(t, func(inner testing.TB) {
		it.In(inner).Task("fill").HasForm("conditions")
		c.In(inner).Correlate("signed", "C-2", nil)
	})
	if len(got.errors) != 2 || !strings.Contains(got.errors[0], `expected the form "conditions", but it is "terms"`) ||
		!strings.Contains(got.errors[1], `correlating message "signed" with "C-2"`) {
		t.Errorf("%q", got.errors)
	}
	if taken := c.Correlate("signed", "C-1", tuttitest.Vars{"by": "eva"}); taken.Key() != it.Key() ||
		taken.String() != it.String() {
		t.Errorf("%s took the message, want %s", taken, it)
	}
	it.IsCompleted().HasVariable("by", "eva")
}

func TestSubtestsShareCluster(t *testing.T) {
	c := tuttitest.New(t)
	c.DeployText("reviews.bpmn", reviews)
	it := c.Start("reviews", tuttitest.Vars{"people": []string{"a"}})
	ship := c.OnJob("ship")
	got := captureFailures(t, func(inner testing.TB) {
		it.In(inner).IsCompleted()
		ship.In(inner).WasCalled(1)
	})
	if len(got.errors) != 2 {
		t.Errorf("the subtest reported %q", got.errors)
	}
	t.Run("a review", func(t *testing.T) { it.In(t).Task("review").Complete(nil) })
	t.Run("its end", func(t *testing.T) { c.In(t).Instance("reviews").IsCompleted() })
}

func TestClockSetThroughAPIIsAdopted(t *testing.T) {
	c := tuttitest.New(t)
	then := time.Date(2031, 5, 6, 7, 8, 9, 10e6, time.UTC)
	if err := c.Client().PinClock(t.Context(), client.ClockPinRequest{Timestamp: client.Instant{Time: then}}); err != nil {
		t.Fatal(err)
	}
	if got := c.Now(); !got.Equal(then) {
		t.Errorf("the kit's clock shows %v, want %v", got, then)
	}
	c.Advance(time.Hour)
	if got := c.Now(); !got.Equal(then.Add(time.Hour)) {
		t.Errorf("an hour later it shows %v", got)
	}
	if err := c.Client().ResetClock(t.Context()); err != nil {
		t.Fatal(err)
	}
	if got := c.Now(); !got.Before(then) || !got.Equal(c.Now()) {
		t.Errorf("after a reset it shows %v, and then %v", got, c.Now())
	}
}
