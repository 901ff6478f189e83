package demo

import (
	"bytes"
	"context"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/examples"
)

func startServer(t *testing.T) *client.Client {
	t.Helper()
	cluster, err := tutti.Open(tutti.Options{})
	if err != nil {
		t.Fatal(err)
	}
	at := httptest.NewServer(cluster.Handler())
	t.Cleanup(func() {
		if err := cluster.Close(context.Background()); err != nil {
			t.Error(err)
		}
		at.Close()
	})
	c, err := client.New(client.WithoutEnvironment(), client.WithAddress(at.URL))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	})
	return c
}

func TestExamplesRunToCompletion(t *testing.T) {
	cluster := startServer(t)
	for _, tc := range []struct {
		name      string
		variables map[string]any
		results   map[string]map[string]any
		want      []string // substrings of the output, in order
	}{
		{
			"order.bpmn", map[string]any{"orderId": "A-1"}, map[string]map[string]any{"check-stock": {"inStock": true}},
			[]string{`process "order"`, "completed  Check stock (service task)", "completed  Order shipped", "completed in",
				`orderId = "A-1"`},
		},
		{
			"order.bpmn", map[string]any{"orderId": "A-2"}, map[string]map[string]any{"check-stock": {"inStock": false}},
			[]string{"completed  Tell the customer (service task)", "completed  Order declined", "completed in"},
		},
		{
			"expense.bpmn", map[string]any{"amount": 12}, nil,
			[]string{`demo claims the task "Approve the expense"`, `completes "Approve the expense" with {"approved":true}`,
				"completed  Expense paid", "approved = true"},
		},
		{
			"approval.bpmn", map[string]any{"orderId": "A-3", "amount": 1200},
			map[string]map[string]any{"approve-order": {"approved": false}},
			[]string{`completes "Approve order" with {"approved":false}`, "completed  Order refused"},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			model, err := examples.Files.ReadFile(tc.name)
			if err != nil {
				t.Fatal(err)
			}
			var out bytes.Buffer
			_, err = Run(context.Background(), Options{
				Cluster:   cluster,
				Name:      tc.name,
				Model:     model,
				Variables: tc.variables,
				Results:   tc.results,
				Out:       &out,
			})
			if err != nil {
				t.Fatalf("%v\n%s", err, out.String())
			}
			rest := out.String()
			for _, part := range tc.want {
				_, after, found := strings.Cut(rest, part)
				if !found {
					t.Fatalf("%q is missing or out of order:\n%s", part, out.String())
				}
				rest = after
			}
		})
	}
}

func TestTimeoutReportsActiveElements(t *testing.T) {
	model := []byte(
		`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="t">
  <process id="stuck" isExecutable="true">
    <startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="work"/>
    <serviceTask id="work" name="Blocked task">
      <extensionElements><zeebe:taskDefinition type="=missing"/></extensionElements>
    </serviceTask>
    <sequenceFlow id="g" sourceRef="work" targetRef="e"/><endEvent id="e"/>
  </process></definitions>`)
	var out bytes.Buffer
	_, err := Run(context.Background(), Options{
		Cluster: startServer(t),
		Name:    "stuck.bpmn",
		Model:   model,
		Out:     &out,
		Timeout: 300 * time.Millisecond,
	})
	if err == nil || !strings.Contains(err.Error(), "active elements: Blocked task") ||
		!strings.Contains(err.Error(), "incident at work") {
		t.Errorf("got %v\n%s", err, out.String())
	}
}

func TestInvalidModelReturnsServerError(t *testing.T) {
	_, err := Run(context.Background(), Options{
		Cluster: startServer(t),
		Name:    "x.bpmn",
		Model:   []byte("<nothing/>"),
		Out:     &bytes.Buffer{},
	})
	if err == nil || !strings.Contains(err.Error(), "400 INVALID_ARGUMENT") || !strings.Contains(err.Error(), "x.bpmn") {
		t.Errorf("got %v", err)
	}
}
