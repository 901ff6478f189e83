package rest

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// ended waits until a batch operation is over and returns it.
func (s *site) ended(created answer) answer {
	s.t.Helper()
	key := created.text("batchOperationKey")
	if key == "" {
		s.t.Fatalf("no batch operation was created: %v", created)
	}
	s.await("/batch-operations/search", fmt.Sprintf(`{"filter":{"batchOperationKey":%q,"state":{"$in":["COMPLETED","CANCELED"]}}}`, key))
	return s.must("GET", "/batch-operations/"+key, "")
}

func counts(t *testing.T, batch answer, total, completed, failed int) {
	t.Helper()
	got := fmt.Sprintf("%v %v %v", batch.at("operationsTotalCount"), batch.at("operationsCompletedCount"), batch.at("operationsFailedCount"))
	if got != fmt.Sprintf("%v %v %v", total, completed, failed) {
		t.Errorf("want %d items, %d completed, %d failed: %v", total, completed, failed, batch)
	}
}

// An operation on all that a filter finds does to each what the single operation does, on every partition, and tells what became of each.
func TestBatchOperations(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 3}, APIOptions{})
	s.deploy("review.form", "hire.form", "onboarding.bpmn", "agent.bpmn")
	var keys []string
	for range 150 {
		keys = append(keys, s.start("onboarding", `{"person":"Bo"}`))
	}
	s.start("agent", `{}`)
	refused(t, s.send("POST", "/process-instances/cancellation", `{"filter":{}}`), 400, "INVALID_ARGUMENT", "filter")

	s.send("POST", "/process-instances/"+keys[0]+"/cancellation", `{}`)
	batch := s.ended(s.must("POST", "/process-instances/cancellation", `{"filter":{"processDefinitionId":"onboarding"}}`))
	counts(t, batch, 149, 149, 0)
	if n := s.must("POST", "/process-instances/search", `{"filter":{"state":"ACTIVE"}}`).at("page", "totalItems"); fmt.Sprint(n) != "1" {
		t.Errorf("%v instances are active, want the one that was not meant", n)
	}
	items := s.must("POST", "/batch-operation-items/search", fmt.Sprintf(`{"filter":{"batchOperationKey":%q,"processInstanceKey":%q}}`, batch.text("batchOperationKey"), keys[7]))
	if items.text("items", 0, "state") != "COMPLETED" || items.text("items", 0, "itemKey") != keys[7] {
		t.Errorf("the item of %s is %v", keys[7], items)
	}

	touched := s.must("POST", "/process-instances/search", fmt.Sprintf(`{"filter":{"batchOperationKey":%q,"processInstanceKey":{"$in":[%q,%q]}}}`, batch.text("batchOperationKey"), keys[0], keys[7]))
	if touched.text("items", 0, "processInstanceKey") != keys[7] || touched.at("items", 1) != nil {
		t.Errorf("the batch operation has worked on %v", touched)
	}

	refused(t, s.send("POST", "/batch-operations/"+batch.text("batchOperationKey")+"/suspension", ``), 404, "NOT_FOUND")
	counts(t, s.ended(s.must("POST", "/process-instances/modification", `{"filter":{"processDefinitionId":"agent"},"moveInstructions":[{"sourceElementId":"nothing","targetElementId":"tools"}]}`)), 1, 0, 1)
	counts(t, s.ended(s.must("POST", "/process-instances/deletion", `{"filter":{"processDefinitionId":"onboarding"}}`)), 150, 150, 0)
	refused(t, s.send("GET", "/process-instances/"+keys[3], ""), 404, "NOT_FOUND")

	agent := s.must("POST", "/process-definitions/search", `{"filter":{"processDefinitionId":"agent"}}`).text("items", 0, "processDefinitionKey")
	s.ended(s.must("POST", "/process-instances/cancellation", `{"filter":{"processDefinitionId":"agent"}}`))
	deleted := s.must("POST", "/resources/"+agent+"/deletion", `{"deleteHistory":true}`)
	counts(t, s.ended(answer{200, deleted.at("batchOperation")}), 1, 1, 0)
}

// Somebody who may make batch operations and read all instances can do to many only what he may do to one.
func TestBatchOperationsAllowNoMoreThanSingleOnes(t *testing.T) {
	s := protected(t)
	ada, bob := s.as("ada"), s.as("bob")
	ada.walk(`POST /users {"username":"bob","password":"secret"} -> 201`)
	ada.deploy("plain.bpmn")
	instance := ada.start("plain", `{}`)
	who := identity.Ref{Type: identity.TypeUser, ID: "bob"}
	s.grant(who, contract.ResourceTypeBatch, "some", "READ")
	bob.walk(`POST /batch-operations/search {} -> 200`)
	s.grant(who, contract.ResourceTypeBatch, identity.All, "CREATE", "READ")
	s.grant(who, contract.ResourceTypeProcessDefinition, identity.All, "READ_PROCESS_INSTANCE")
	s.grant(who, contract.ResourceTypeProcessDefinition, "plain", "READ_PROCESS_DEFINITION")
	cancelAll := func() answer {
		return bob.ended(bob.must("POST", "/process-instances/cancellation", `{"filter":{"processDefinitionId":"plain"}}`))
	}
	counts(t, cancelAll(), 1, 0, 1)
	if now := ada.must("GET", "/process-instances/"+instance, "").text("state"); now != "ACTIVE" {
		t.Errorf("the instance is %s", now)
	}
	s.grant(who, contract.ResourceTypeProcessDefinition, "plain", "CANCEL_PROCESS_INSTANCE")
	counts(t, cancelAll(), 1, 1, 0)
}

// When the search for its items breaks off, or whoever asked is gone, a batch operation ends at once and says so, though its creator may not cancel any.
func TestABatchOperationWhoseSearchBreaksOffHasFailed(t *testing.T) {
	s := protected(t)
	ada := s.as("ada")
	bob := identity.Ref{Type: identity.TypeUser, ID: "bob"}
	ada.walk(`POST /users {"username":"bob","password":"secret"} -> 201`)
	s.grant(bob, contract.ResourceTypeBatch, identity.All, "CREATE")
	ada.deploy("plain.bpmn")
	instance := ada.start("plain", `{}`)

	ctx, hangUp := context.WithCancel(context.WithValue(t.Context(), requestKey{}, request{who: identity.Principal{Ref: bob}}))
	_, err := NewAPI(s.cluster, APIOptions{}).batchOf(ctx, &batchop.Create{Type: record.BatchCancel}, search.Query{Conditions: []search.Condition{is("state", "ACTIVE")}},
		func(context.Context, search.Query, int64) ([]batchop.Item, string, error) {
			hangUp()
			return nil, "", errors.New("the read model is gone")
		})
	if err == nil {
		t.Fatal("nobody was told that the search broke off")
	}
	batch := ada.must("POST", "/batch-operations/search", `{"filter":{"state":"FAILED"}}`)
	if batch.text("items", 0, "errors", 0, "type") != "QUERY_FAILED" || batch.text("items", 0, "endDate") == "" {
		t.Errorf("the batch operation is %v", batch)
	}
	ada.walk(`GET /process-instances/` + instance + ` -> 200 ACTIVE`)
}

// More than can be looked up at once is looked up behind the answer, while work has begun; the operation ends with the last item.
func TestABatchOperationOverManyInstances(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	s.deploy("plain.bpmn")
	for range 2*itemsAtOnce + 1 {
		if _, err := s.cluster.Execute(t.Context(), identity.Principal{}, &engine.CreateInstance{ProcessID: "plain", Version: -1}); err != nil {
			t.Fatal(err)
		}
	}
	created := s.must("POST", "/process-instances/cancellation", `{"filter":{"processDefinitionId":"plain"}}`)
	if _, err := s.cluster.Settle(t.Context()); err != nil {
		t.Fatal(err)
	}
	counts(t, s.must("GET", "/batch-operations/"+created.text("batchOperationKey"), ""), 2*itemsAtOnce+1, 2*itemsAtOnce+1, 0)
}

// When there is too much to do while the rest of its items are looked up behind the answer, a batch operation gets them a little later.
func TestABatchOperationOutlivesOverload(t *testing.T) {
	fs := newStallingFS()
	s := open(t, cluster.Options{FS: fs}, APIOptions{})
	s.deploy("plain.bpmn")
	task := s.taskOf(s.start("plain", `{}`))
	var goOn func()
	searches := 0
	created, err := NewAPI(s.cluster, APIOptions{}).batchOf(t.Context(), &batchop.Create{Type: record.BatchCancel}, search.Query{Conditions: []search.Condition{is("state", "ACTIVE")}},
		func(context.Context, search.Query, int64) ([]batchop.Item, string, error) {
			things := []batchop.Item{{Key: engine.Key(1, 1<<40)}}
			switch searches++; searches {
			case 1:
				return things, "more", nil
			case 2:
				goOn = crowd(s, fs, task)
			case 3: // what was found before was refused
				goOn()
			}
			return things, "", nil
		})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.cluster.Settle(t.Context()); err != nil {
		t.Fatal(err)
	}
	if counts(t, s.must("GET", "/batch-operations/"+created.BatchOperationKey, ""), 2, 2, 0); searches < 3 {
		t.Errorf("there were %d searches, so none was repeated", searches)
	}
}

// Who may read batch operations learns from one over the instances of others that it is there, and neither what nor how much it has worked on.
func TestABatchOperationTellsNothingOfWhatItsReaderMayNotSee(t *testing.T) {
	s := strangers(t).behind(APIOptions{Protected: true, Tenants: true})
	ada, eve, bob := s.as("ada"), s.as("eve"), s.as("bob")
	ada.walk(`
		POST /users {"username":"bob","password":"secret"} -> 201
		PUT /tenants/%3Cdefault%3E/users/bob -> 204`)
	who := identity.Ref{Type: identity.TypeUser, ID: "bob"}
	s.grant(who, contract.ResourceTypeBatch, identity.All, "READ")
	s.grant(who, contract.ResourceTypeProcessDefinition, "plain", "READ_PROCESS_INSTANCE")
	form := "--b\r\nContent-Disposition: form-data; name=\"tenantId\"\r\n\r\n<default>\r\n--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"a.bpmn\"\r\n\r\n" + simpleProcesses +
		"\r\n--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"b.bpmn\"\r\n\r\n" + strings.ReplaceAll(strings.ReplaceAll(simpleProcesses, `"waits"`, `"plain"`), `"nothing"`, `"none"`) + "\r\n--b--\r\n"
	if a := ada.sendAs("POST", "/deployments", "multipart/form-data; boundary=b", strings.NewReader(form)); a.status != 200 {
		t.Fatal(a)
	}
	for _, process := range []string{"waits", "waits", "plain"} {
		ada.must("POST", "/process-instances", fmt.Sprintf(`{"processDefinitionId":%q,"tenantId":"<default>"}`, process))
	}
	batch := ada.ended(ada.must("POST", "/process-instances/cancellation", `{"filter":{"state":"ACTIVE"}}`))
	for _, c := range []struct {
		who  *site
		sees int
	}{{ada, 3}, {bob, 1}, {eve, 0}} {
		counts(t, c.who.must("GET", "/batch-operations/"+batch.text("batchOperationKey"), ""), c.sees, c.sees, 0)
		counts(t, answer{200, c.who.must("POST", "/batch-operations/search", `{}`).at("items", 0)}, c.sees, c.sees, 0)
		items := c.who.must("POST", "/batch-operation-items/search", `{"page":{"limit":1}}`)
		if fmt.Sprint(items.at("page", "totalItems")) != fmt.Sprint(c.sees) || (items.at("page", "endCursor") == nil) != (c.sees == 0) {
			t.Errorf("want a page of %d items: %v", c.sees, items)
		}
	}
}

// When the cluster ends while a batch operation still looks for its items, the search goes on where it was once the cluster is open again, with the rights of who
// asked for it. Nothing is done twice, and what has begun since stays out.
func TestABatchOperationGoesOnLookingAfterARestart(t *testing.T) {
	options := cluster.Options{Dir: t.TempDir(), Partitions: 2, Checks: identity.Checks{Authorizations: true}}
	s := open(t, options, APIOptions{Protected: true})
	s.as("").walk(`POST /setup/user {"username":"ada","password":"secret"} -> 201 ada`)
	ada, bob := s.as("ada"), identity.Ref{Type: identity.TypeUser, ID: "bob"}
	ada.walk(`POST /users {"username":"bob","password":"secret"} -> 201`)
	s.grant(bob, contract.ResourceTypeBatch, identity.All, "CREATE")
	s.grant(bob, contract.ResourceTypeProcessDefinition, "plain", "READ_PROCESS_INSTANCE", "CANCEL_PROCESS_INSTANCE")
	ada.deploy("plain.bpmn", "agent.bpmn")
	start := func(id string, n int) {
		for range n {
			if _, err := s.cluster.Execute(t.Context(), identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: "ada"}}, &engine.CreateInstance{ProcessID: id, Version: -1}); err != nil {
				t.Fatal(err)
			}
		}
	}
	const all = 2*itemsAtOnce + 1
	start("agent", 1)
	start("plain", all)

	ctx := context.WithValue(t.Context(), requestKey{}, request{who: identity.Principal{Ref: bob}})
	api, pages, looking := NewAPI(s.cluster, APIOptions{}), 0, make(chan struct{})
	created, err := api.batchOf(ctx, &batchop.Create{Type: record.BatchCancel}, search.Query{Conditions: []search.Condition{is("state", "ACTIVE"), is("hasIncident", false)}},
		func(ctx context.Context, q search.Query, newest int64) ([]batchop.Item, string, error) {
			if pages++; pages == 1 {
				return api.finder(record.BatchCancel)(ctx, q, newest)
			}
			close(looking)
			<-ctx.Done()
			return nil, "", ctx.Err()
		})
	if err != nil {
		t.Fatal(err)
	}
	<-looking
	if err := s.cluster.Close(); err != nil {
		t.Fatal(err)
	}

	s = open(t, options, APIOptions{Protected: true})
	ada = s.as("ada")
	if state := ada.must("GET", "/batch-operations/"+created.BatchOperationKey, "").text("state"); state != "ACTIVE" {
		t.Errorf("behind the restart the batch operation is %s", state)
	}
	start("plain", 1)
	if err := NewAPI(s.cluster, APIOptions{}).GoOnWithBatches(); err != nil {
		t.Fatal(err)
	}
	if _, err := s.cluster.Settle(t.Context()); err != nil {
		t.Fatal(err)
	}
	batch := ada.must("GET", "/batch-operations/"+created.BatchOperationKey, "")
	if counts(t, batch, all, all, 0); batch.text("state") != "COMPLETED" {
		t.Errorf("it is %v", batch)
	}
	items := ada.must("POST", "/batch-operation-items/search", `{"filter":{"state":"COMPLETED"}}`)
	left := ada.must("POST", "/process-instances/search", `{"filter":{"state":"ACTIVE"}}`)
	if fmt.Sprintf("%v %v", items.at("page", "totalItems"), left.at("page", "totalItems")) != fmt.Sprintf("%v %v", all, 2) {
		t.Errorf("%v items are completed and %v instances left, want %d and 2", items.at("page", "totalItems"), left.at("page", "totalItems"), all)
	}
}

// A batch operation that is not over can be suspended, resumed and cancelled, by who may; what it has done stays done.
func TestABatchOperationIsHeldUpAndCancelled(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("plain.bpmn")
	first, second := s.start("plain", `{}`), s.start("plain", `{}`)
	key := func(text string) int64 {
		key, err := strconv.ParseInt(text, 10, 64)
		if err != nil {
			t.Fatal(err)
		}
		return key
	}
	looking, goOn, pages := make(chan struct{}), make(chan struct{}), 0
	created, err := NewAPI(s.cluster, APIOptions{}).batchOf(t.Context(), &batchop.Create{Type: record.BatchCancel}, search.Query{Conditions: []search.Condition{is("state", "ACTIVE")}},
		func(ctx context.Context, _ search.Query, _ int64) ([]batchop.Item, string, error) {
			if pages++; pages == 1 {
				return []batchop.Item{{Key: key(first)}}, "more", nil
			}
			close(looking)
			<-goOn
			return []batchop.Item{{Key: key(second)}}, "", nil
		})
	if err != nil {
		t.Fatal(err)
	}
	<-looking
	at := "/batch-operations/" + created.BatchOperationKey
	s.await("/batch-operations/search", `{"filter":{"state":"ACTIVE"}}`)
	s.walk(`
		POST ` + at + `/resumption -> 409 Expected 'SUSPENDED'
		POST ` + at + `/suspension -> 204
		POST ` + at + `/suspension -> 409 INVALID_STATE
		GET ` + at + ` -> 200 SUSPENDED
		POST ` + at + `/resumption -> 204
		GET ` + at + ` -> 200 ACTIVE
		POST ` + at + `/cancellation -> 204
		GET ` + at + ` -> 200 CANCELED
		POST ` + at + `/cancellation -> 404
		POST ` + at + `/resumption -> 404
		POST ` + at + `/suspension -> 404`)
	close(goOn)
	if _, err := s.cluster.Settle(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.walk(`
		GET /process-instances/` + first + ` -> 200 TERMINATED
		GET /process-instances/` + second + ` -> 200 ACTIVE
		GET ` + at + ` -> 200 "operationsTotalCount":1`)
}
