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
	"github.com/tutti-io/tutti/internal/clustertest"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/readmodel/search"
)

// awaitBatchOperation waits until a batch operation has finished and returns it.
func (s *testServer) awaitBatchOperation(created testResponse) testResponse {
	s.t.Helper()
	key := created.text("batchOperationKey")
	if key == "" {
		s.t.Fatalf("no batch operation was created: %v", created)
	}
	s.await("/batch-operations/search",
		fmt.Sprintf(`{"filter":{"batchOperationKey":%q,"state":{"$in":["COMPLETED","CANCELED"]}}}`, key))
	return s.must("GET", "/batch-operations/"+key, "")
}

func expectCounts(t *testing.T, batch testResponse, total, completed, failed int) {
	t.Helper()
	got := fmt.Sprintf("%v %v %v", batch.at("operationsTotalCount"), batch.at("operationsCompletedCount"),
		batch.at("operationsFailedCount"))
	if got != fmt.Sprintf("%v %v %v", total, completed, failed) {
		t.Errorf("want %d items, %d completed, %d failed: %v", total, completed, failed, batch)
	}
}

func TestBatchOperations(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 3}, APIOptions{})
	s.deploy("review.form", "hire.form", "onboarding.bpmn", "agent.bpmn")
	var keys []string
	for range 150 {
		keys = append(keys, s.start("onboarding", `{"person":"Bo"}`))
	}
	s.start("agent", `{}`)
	expectProblem(t, s.send("POST", "/process-instances/cancellation", `{"filter":{}}`), 400, "INVALID_ARGUMENT", "filter")

	s.send("POST", "/process-instances/"+keys[0]+"/cancellation", `{}`)
	batch := s.awaitBatchOperation(s.must("POST", "/process-instances/cancellation",
		`{"filter":{"processDefinitionId":"onboarding"}}`))
	expectCounts(t, batch, 149, 149, 0)
	if n := s.must("POST", "/process-instances/search", `{"filter":{"state":"ACTIVE"}}`).at("page",
		"totalItems"); fmt.Sprint(n) != "1" {
		t.Errorf("%v instances are active, want the one outside the filter", n)
	}
	items := s.must("POST", "/batch-operation-items/search",
		fmt.Sprintf(`{"filter":{"batchOperationKey":%q,"processInstanceKey":%q}}`, batch.text("batchOperationKey"), keys[7]))
	if items.text("items", 0, "state") != "COMPLETED" || items.text("items", 0, "itemKey") != keys[7] {
		t.Errorf("the item of %s is %v", keys[7], items)
	}

	touched := s.must("POST", "/process-instances/search",
		fmt.Sprintf(`{"filter":{"batchOperationKey":%q,"processInstanceKey":{"$in":[%q,%q]}}}`,
			batch.text("batchOperationKey"), keys[0], keys[7]))
	if touched.text("items", 0, "processInstanceKey") != keys[7] || touched.at("items", 1) != nil {
		t.Errorf("the batch operation has worked on %v", touched)
	}

	expectProblem(t, s.send("POST", "/batch-operations/"+batch.text("batchOperationKey")+"/suspension", ``), 404,
		"NOT_FOUND")
	expectCounts(t, s.awaitBatchOperation(s.must("POST", "/process-instances/modification",
		`{"filter":{"processDefinitionId":"agent"},"moveInstructions":[{"sourceElementId":"nothing",`+
			`"targetElementId":"tools"}]}`)), 1, 0, 1)
	expectCounts(t, s.awaitBatchOperation(s.must("POST", "/process-instances/deletion",
		`{"filter":{"processDefinitionId":"onboarding"}}`)), 150, 150, 0)
	expectProblem(t, s.send("GET", "/process-instances/"+keys[3], ""), 404, "NOT_FOUND")

	agent := s.must("POST", "/process-definitions/search", `{"filter":{"processDefinitionId":"agent"}}`).text("items", 0,
		"processDefinitionKey")
	s.awaitBatchOperation(s.must("POST", "/process-instances/cancellation", `{"filter":{"processDefinitionId":"agent"}}`))
	deleted := s.must("POST", "/resources/"+agent+"/deletion", `{"deleteHistory":true}`)
	expectCounts(t, s.awaitBatchOperation(testResponse{200, deleted.at("batchOperation")}), 1, 1, 0)
}

func TestBatchOperationChecksPermissionPerItem(t *testing.T) {
	s := openProtected(t)
	ada, bob := s.as("ada"), s.as("bob")
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	ada.deploy("plain.bpmn")
	instance := ada.start("plain", `{}`)
	principal := identity.Ref{Type: identity.TypeUser, ID: "bob"}
	s.grant(principal, contract.ResourceTypeBatch, "some", "READ")
	bob.runScript(`POST /batch-operations/search {} -> 200`)
	s.grant(principal, contract.ResourceTypeBatch, identity.All, "CREATE", "READ")
	s.grant(principal, contract.ResourceTypeProcessDefinition, identity.All, "READ_PROCESS_INSTANCE")
	s.grant(principal, contract.ResourceTypeProcessDefinition, "plain", "READ_PROCESS_DEFINITION")
	cancelAll := func() testResponse {
		return bob.awaitBatchOperation(bob.must("POST", "/process-instances/cancellation",
			`{"filter":{"processDefinitionId":"plain"}}`))
	}
	expectCounts(t, cancelAll(), 1, 0, 1)
	if now := ada.must("GET", "/process-instances/"+instance, "").text("state"); now != "ACTIVE" {
		t.Errorf("the instance is %s", now)
	}
	s.grant(principal, contract.ResourceTypeProcessDefinition, "plain", "CANCEL_PROCESS_INSTANCE")
	expectCounts(t, cancelAll(), 1, 1, 0)
}

func TestBatchOperationFailsWhenSearchFails(t *testing.T) {
	s := openProtected(t)
	ada := s.as("ada")
	bob := identity.Ref{Type: identity.TypeUser, ID: "bob"}
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	s.grant(bob, contract.ResourceTypeBatch, identity.All, "CREATE")
	ada.deploy("plain.bpmn")
	instance := ada.start("plain", `{}`)

	ctx, cancel := context.WithCancel(context.WithValue(t.Context(), requestKey{},
		requestInfo{principal: identity.Principal{Ref: bob}}))
	_, err := NewAPI(s.cluster, APIOptions{}).batches().createWithFinder(ctx, &batchop.Create{Type: record.BatchCancel},
		search.Query{Conditions: []search.Condition{equals("state", "ACTIVE")}},
		func(context.Context, search.Query, int64) ([]batchop.Item, string, error) {
			cancel()
			return nil, "", errors.New("the read model is gone")
		})
	if err == nil {
		t.Fatal("the failed search returned no error")
	}
	batch := ada.must("POST", "/batch-operations/search", `{"filter":{"state":"FAILED"}}`)
	if batch.text("items", 0, "errors", 0, "type") != "QUERY_FAILED" || batch.text("items", 0, "endDate") == "" {
		t.Errorf("the batch operation is %v", batch)
	}
	ada.runScript(`GET /process-instances/` + instance + ` -> 200 ACTIVE`)
}

func TestBatchOperationAddsItemsInPages(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	s.deploy("plain.bpmn")
	for range 2*itemPageSize + 1 {
		if _, err := s.cluster.Execute(t.Context(), identity.Principal{},
			&engine.CreateInstance{ProcessID: "plain", Version: -1}); err != nil {
			t.Fatal(err)
		}
	}
	created := s.must("POST", "/process-instances/cancellation", `{"filter":{"processDefinitionId":"plain"}}`)
	if _, err := s.cluster.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	expectCounts(t, s.must("GET", "/batch-operations/"+created.text("batchOperationKey"), ""), 2*itemPageSize+1,
		2*itemPageSize+1, 0)
}

func TestBatchOperationRetriesAfterOverload(t *testing.T) {
	fs := newStallingFS()
	s := open(t, cluster.Options{FS: fs}, APIOptions{})
	s.deploy("plain.bpmn")
	task := s.taskOf(s.start("plain", `{}`))
	var resume func()
	searches := 0
	created, err := NewAPI(s.cluster, APIOptions{}).batches().createWithFinder(t.Context(),
		&batchop.Create{Type: record.BatchCancel}, search.Query{Conditions: []search.Condition{equals("state", "ACTIVE")}},
		func(context.Context, search.Query, int64) ([]batchop.Item, string, error) {
			items := []batchop.Item{{Key: engine.Key(1, 1<<40)}}
			switch searches++; searches {
			case 1:
				return items, "more", nil
			case 2:
				resume = overloadPartition(s, fs, task)
			case 3: // the previous page was rejected
				resume()
			}
			return items, "", nil
		})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.cluster.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	if expectCounts(t, s.must("GET", "/batch-operations/"+created.BatchOperationKey, ""), 2, 2, 0); searches < 3 {
		t.Errorf("there were %d searches, so none was repeated", searches)
	}
}

func TestBatchOperationHidesUnreadableItems(t *testing.T) {
	s := openMultiTenant(t).withOptions(APIOptions{Protected: true, Tenants: true})
	ada, eve, bob := s.as("ada"), s.as("eve"), s.as("bob")
	ada.runScript(`
		POST /users {"username":"bob","password":"secret"} -> 201
		PUT /tenants/%3Cdefault%3E/users/bob -> 204`)
	principal := identity.Ref{Type: identity.TypeUser, ID: "bob"}
	s.grant(principal, contract.ResourceTypeBatch, identity.All, "READ")
	s.grant(principal, contract.ResourceTypeProcessDefinition, "plain", "READ_PROCESS_INSTANCE")
	form := "--b\r\nContent-Disposition: form-data; name=\"tenantId\"\r\n\r\n<default>\r\n--b\r\nContent-Disposition: " +
		"form-data; name=\"resources\"; filename=\"a.bpmn\"\r\n\r\n" + simpleProcesses +
		"\r\n--b\r\nContent-Disposition: form-data; name=\"resources\"; filename=\"b.bpmn\"\r\n\r\n" + strings.ReplaceAll(
		strings.ReplaceAll(simpleProcesses, `"waits"`, `"plain"`), `"nothing"`, `"none"`) + "\r\n--b--\r\n"
	if a := ada.sendAs("POST", "/deployments", "multipart/form-data; boundary=b",
		strings.NewReader(form)); a.status != 200 {
		t.Fatal(a)
	}
	for _, process := range []string{"waits", "waits", "plain"} {
		ada.must("POST", "/process-instances", fmt.Sprintf(`{"processDefinitionId":%q,"tenantId":"<default>"}`, process))
	}
	batch := ada.awaitBatchOperation(ada.must("POST", "/process-instances/cancellation", `{"filter":{"state":"ACTIVE"}}`))
	for _, c := range []struct {
		who  *testServer
		sees int
	}{{ada, 3}, {bob, 1}, {eve, 0}} {
		expectCounts(t, c.who.must("GET", "/batch-operations/"+batch.text("batchOperationKey"), ""), c.sees, c.sees, 0)
		expectCounts(t, testResponse{200, c.who.must("POST", "/batch-operations/search", `{}`).at("items", 0)}, c.sees,
			c.sees, 0)
		items := c.who.must("POST", "/batch-operation-items/search", `{"page":{"limit":1}}`)
		if fmt.Sprint(items.at("page", "totalItems")) != fmt.Sprint(c.sees) ||
			(items.at("page", "endCursor") == nil) != (c.sees == 0) {
			t.Errorf("want a page of %d items: %v", c.sees, items)
		}
	}
}

// TestBatchOperationResumesSearchAfterRestart also checks that the creator's permissions apply, that no item is
// repeated and that newer instances are excluded.
func TestBatchOperationResumesSearchAfterRestart(t *testing.T) {
	options := cluster.Options{Dir: t.TempDir(), Partitions: 2, Checks: identity.Checks{Authorizations: true}}
	openOnlyNode := func() *testServer {
		if clustertest.UsesDatabase() {
			return openNodes(t, 1, options, APIOptions{Protected: true})[0]
		}
		return openNode(t, options, APIOptions{Protected: true})
	}
	s := openOnlyNode()
	s.as("").runScript(`POST /setup/user {"username":"ada","password":"secret"} -> 201 ada`)
	ada, bob := s.as("ada"), identity.Ref{Type: identity.TypeUser, ID: "bob"}
	ada.runScript(`POST /users {"username":"bob","password":"secret"} -> 201`)
	s.grant(bob, contract.ResourceTypeBatch, identity.All, "CREATE")
	s.grant(bob, contract.ResourceTypeProcessDefinition, "plain", "READ_PROCESS_INSTANCE", "CANCEL_PROCESS_INSTANCE")
	ada.deploy("plain.bpmn", "agent.bpmn")
	start := func(id string, n int) {
		for range n {
			if _, err := s.cluster.Execute(t.Context(), identity.Principal{Ref: identity.Ref{Type: identity.TypeUser,
				ID: "ada"}}, &engine.CreateInstance{ProcessID: id, Version: -1}); err != nil {
				t.Fatal(err)
			}
		}
	}
	const all = 2*itemPageSize + 1
	start("agent", 1)
	start("plain", all)

	ctx := context.WithValue(t.Context(), requestKey{}, requestInfo{principal: identity.Principal{Ref: bob}})
	api, pages, searching := NewAPI(s.cluster, APIOptions{}), 0, make(chan struct{})
	created, err := api.batches().createWithFinder(ctx, &batchop.Create{Type: record.BatchCancel}, search.Query{
		Conditions: []search.Condition{equals("state", "ACTIVE"), equals("hasIncident", false)},
	},
		func(ctx context.Context, q search.Query, newest int64) ([]batchop.Item, string, error) {
			if pages++; pages == 1 {
				return api.batches().finderFor(record.BatchCancel)(ctx, q, newest)
			}
			close(searching)
			<-ctx.Done()
			return nil, "", ctx.Err()
		})
	if err != nil {
		t.Fatal(err)
	}
	<-searching
	if err := s.cluster.Close(); err != nil {
		t.Fatal(err)
	}

	s = openOnlyNode()
	ada = s.as("ada")
	if state := ada.must("GET", "/batch-operations/"+created.BatchOperationKey, "").text("state"); state != "ACTIVE" {
		t.Errorf("after the restart the batch operation is %s", state)
	}
	start("plain", 1)
	if api = NewAPI(s.cluster, APIOptions{}); s.cluster.HasDatabase() { // two periodic checks that see no progress
		api.batches().adoptStalledSearches(api.batches().adoptStalledSearches(nil))
	} else if err := api.ResumeBatchOperations(); err != nil {
		t.Fatal(err)
	}
	if _, err := s.cluster.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	batch := ada.must("GET", "/batch-operations/"+created.BatchOperationKey, "")
	if expectCounts(t, batch, all, all, 0); batch.text("state") != "COMPLETED" {
		t.Errorf("it is %v", batch)
	}
	items := ada.must("POST", "/batch-operation-items/search", `{"filter":{"state":"COMPLETED"}}`)
	remaining := ada.must("POST", "/process-instances/search", `{"filter":{"state":"ACTIVE"}}`)
	if fmt.Sprintf("%v %v", items.at("page", "totalItems"), remaining.at("page", "totalItems")) != fmt.Sprintf("%v %v",
		all, 2) {
		t.Errorf("%v items are completed and %v instances left, want %d and 2",
			items.at("page", "totalItems"), remaining.at("page", "totalItems"), all)
	}
}

func TestBatchOperationSuspendResumeCancel(t *testing.T) {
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
	searching, resume, pages := make(chan struct{}), make(chan struct{}), 0
	created, err := NewAPI(s.cluster, APIOptions{}).batches().createWithFinder(t.Context(),
		&batchop.Create{Type: record.BatchCancel}, search.Query{Conditions: []search.Condition{equals("state", "ACTIVE")}},
		func(ctx context.Context, _ search.Query, _ int64) ([]batchop.Item, string, error) {
			if pages++; pages == 1 {
				return []batchop.Item{{Key: key(first)}}, "more", nil
			}
			close(searching)
			<-resume
			return []batchop.Item{{Key: key(second)}}, "", nil
		})
	if err != nil {
		t.Fatal(err)
	}
	<-searching
	at := "/batch-operations/" + created.BatchOperationKey
	s.await("/batch-operations/search", `{"filter":{"state":"ACTIVE"}}`)
	s.runScript(`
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
	close(resume)
	if _, err := s.cluster.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.runScript(`
		GET /process-instances/` + first + ` -> 200 TERMINATED
		GET /process-instances/` + second + ` -> 200 ACTIVE
		GET ` + at + ` -> 200 "operationsTotalCount":1`)
}

func TestBatchOperationRejectsEmptyIn(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("plain.bpmn")
	selected, other := s.start("plain", `{"a":1}`), s.start("plain", `{"a":1}`)
	for _, operation := range []string{"cancellation", "deletion", "incident-resolution", "migration", "modification"} {
		for filter, field := range map[string]string{
			`"processInstanceKey":{"$in":[]}`:                "processInstanceKey",
			`"businessId":{"$eq":null,"$in":[],"$notIn":[]}`: "businessId",
			`"$or":[{"processInstanceKey":{"$in":[]}}]`:      "$or[0].processInstanceKey",
			`"variables":[{"name":"a","value":{"$in":[]}}]`:  "variables[0].value",
		} {
			got := s.send("POST", "/process-instances/"+operation, `{"filter":{"state":"ACTIVE",`+filter+`}}`)
			expectProblem(t, got, 400, "INVALID_ARGUMENT", "filter."+field+" must not have only an empty $in")
		}
	}
	s.runScript(`
		POST /decision-instances/deletion {"filter":{"decisionDefinitionId":"d","state":{"$in":[]}}} -> 400 empty $in
		POST /process-instances/cancellation {"filter":{"state":"ACTIVE","businessId":{"$eq":null}}} -> 400 an operator
		POST /process-instances/cancellation {"filter":{"businessId":""}} -> 400 businessId with an empty string
		POST /process-instances/cancellation {"filter":{"$or":[{"businessId":{"$in":["a",""]}}]}} -> 400 empty string
		POST /process-instances/incident-resolution {"filter":{"errorMessage":{"$like":""}}} -> 400 empty string
		POST /process-instances/cancellation {"filter":{"errorMessage":" "}} -> 400 empty string
		POST /decision-instances/deletion {"filter":{"decisionDefinitionName":""}} -> 400 empty string
		POST /process-instances/deletion {"filter":{"state":"COMPLETED","endDate":{}}} -> 400 an operator
		POST /process-instances/modification {"filter":{"state":"ACTIVE"},"moveInstructions":[]} -> 400 moveInstructions
		POST /process-instances/cancellation {"filter":{"$or":[{},{"hasIncident":true}]}} -> 400 selects everything
		POST /batch-operations/search {"filter":{"state":{"$in":[]}}} -> 200 "totalItems":0
		POST /process-instances/search {"filter":{"processInstanceKey":{"$in":[]}}} -> 200 "totalItems":2`)

	absent := `{"name":"unset","value":{"$exists":false}}`
	s.runScript(`POST /process-instances/search {"filter":{"variables":[` + absent + "," + absent +
		`]}} -> 200 "totalItems":2`)

	javaFilter := `{"filter":{"processInstanceKey":{"$eq":"` + selected + `","$in":[],"$notIn":[]}}}`
	expectCounts(t, s.awaitBatchOperation(s.must("POST", "/process-instances/cancellation", javaFilter)), 1, 1, 0)
	s.runScript("GET /process-instances/" + other + " -> 200 ACTIVE")
}

// Without permissions the search finds nothing, which must not look like its last page.
func TestItemSearchFailsWithoutItsCreatorsToken(t *testing.T) {
	api := NewAPI(open(t, cluster.Options{}, APIOptions{}).cluster, APIOptions{})
	s := &itemSearch{Who: identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: "bo"}, APITokenID: "revoked"}}
	s.find = func(context.Context, search.Query, int64) ([]batchop.Item, string, error) { return nil, "", nil }
	if err := api.batches().addNextPage(t.Context(), s); err == nil || !strings.Contains(err.Error(), "revoked") {
		t.Errorf("got %v, want an error about the token", err)
	}
}

func TestItemSearchContinuesAfterDuplicatePage(t *testing.T) {
	api := NewAPI(open(t, cluster.Options{}, APIOptions{}).cluster, APIOptions{})
	key, err := execute[int64](t.Context(), api, &batchop.Create{Type: record.BatchCancel})
	if err != nil {
		t.Fatal(err)
	}
	for _, cursor := range []string{"first", "duplicate"} {
		s := &itemSearch{batch: key, Query: search.Query{Conditions: []search.Condition{equals("state", "ACTIVE")}}}
		s.find = func(context.Context, search.Query, int64) ([]batchop.Item, string, error) { return nil, cursor, nil }
		if err := api.batches().addNextPage(t.Context(), s); err != nil {
			t.Fatal(err)
		}
		if s.batch != key || s.find == nil || s.Query.Page.After != "first" {
			t.Errorf("after the %s page: got %+v, want operation %d, a finder and the first cursor", cursor, s, key)
		}
	}
}

func TestItemSearchExcludesLaterDecisionInstances(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.deploy("rating.dmn")
	evaluateAt := func(timestamp string) {
		s.must("PUT", "/clock", `{"timestamp":`+timestamp+`}`)
		s.must("POST", "/decision-definitions/evaluation", `{"decisionDefinitionId":"rate","variables":{"amount":3}}`)
	}
	batches := NewAPI(s.cluster, APIOptions{}).batches()
	evaluateAt("5000")
	before, _, _ := batches.findDecisionInstances(t.Context(), search.Query{}, 0)
	newest, err := batches.newestItemTime(t.Context(), record.BatchDeleteDecisions)
	if newest != 5000 || err != nil {
		t.Fatalf("newestItemTime = %d, %v, want 5000", newest, err)
	}
	evaluateAt("6000")
	after, _, err := batches.findDecisionInstances(t.Context(), search.Query{}, newest)
	if len(before) == 0 || len(after) != len(before) || err != nil {
		t.Errorf("got %d items, %v, want the %d of the first evaluation", len(after), err, len(before))
	}
}
