package rest

import (
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/gateway/contract"
)

var (
	oracleHistories = flag.Int("oracle.histories", 1, "number of random histories of the search oracle")
	oracleSeed      = flag.Uint64("oracle.seed", 1, "seed of the search oracle's first history")
)

// eventStatistics lists the operations that count past events, which the rows do not determine.
// TestJobMetricsMatchRandomWindows compares them with brute force.
var eventStatistics = []string{"getJobTypeStatistics", "getJobWorkerStatistics", "getJobTimeSeriesStatistics"}

// planChoices lists the arguments of planContext.choose in package search. The oracle must run both sides of each.
var planChoices = []string{"scan instances in order", "find rows through instances", "check the permission per task",
	"scan element instances in order", "check elements per instance", "check incidents per instance", "read counters",
	"count in the element index", "sort definitions first", "use the index by definition", "search adaptively",
	"treat sets as large", "count by lookup", "scan business IDs first", "read rollups"}

// specialRequests holds requests that have plans of their own, and that random requests rarely equal.
var specialRequests = map[string][]string{
	"/process-instances/search": {
		`{"filter":{"elementId":"review","elementInstanceState":"ACTIVE"}}`,
		`{"filter":{"elementId":"start","processDefinitionId":"alpha"}}`,
		`{"filter":{"elementId":{"$eq":"fork","$in":["review","end"]}}}`,
		`{"filter":{"state":{"$in":["ACTIVE","SUSPENDED"]}},"sort":[{"field":"processDefinitionName"}]}`,
		`{"filter":{"state":"TERMINATED"},"sort":[{"field":"processDefinitionId"},{"field":"startDate"}]}`,
		`{"filter":{"businessId":{"$like":"(?i)a-*"}}}`,
		`{"filter":{"variables":[{"name":"amount","value":"5"}],"state":"ACTIVE"},"sort":[{"field":"startDate"}]}`,
		`{"filter":{"errorMessage":{"$exists":true}}}`,
	},
	"/element-instances/search": {`{"filter":{"elementId":"start","state":"COMPLETED"}}`,
		`{"filter":{"processDefinitionId":"alpha"}}`, `{"filter":{"processDefinitionId":"beta"}}`},
	"/user-tasks/search": {`{}`, `{"filter":{"state":"CREATED"}}`},
	"/process-definitions/{processDefinitionKey}/statistics/element-instances": {`{}`,
		`{"filter":{"startDate":{"$gte":"2031-03-03T12:03:00Z","$lt":"2031-03-03T12:12:00Z"}}}`},
}

// TestSearchOracle compares all searches and statistics with brute force; see docs/conformance-search.md.
func TestSearchOracle(t *testing.T) {
	for n := range uint64(*oracleHistories) {
		t.Run(fmt.Sprint("seed ", *oracleSeed+n), func(t *testing.T) {
			o := newSearchOracle(t, *oracleSeed+n)
			(&randomHistory{testServer: o.admin, rand: o.rand}).run(3 + int((*oracleSeed+n-1)%4)*2)
			o.readEntities()
			o.checkOperations()
			o.checkLookups()
			o.checkCallHierarchies()
			o.checkTenants()
			for _, choice := range planChoices {
				if !o.plans.taken[planChoice{choice, true}] || !o.plans.taken[planChoice{choice, false}] {
					t.Errorf("the choice %q was not taken both ways", choice)
				}
			}
			t.Logf("%d process instances, %d responses compared", len(o.rows("process-instances")), o.compared)
		})
	}
}

// searchOracle holds a server and all its rows.
type searchOracle struct {
	t        *testing.T
	rand     *rand.Rand
	api      *API
	admin    *testServer
	callers  []*oracleCaller
	entities map[string]*oracleEntity
	plans    planEnumerator
	compared int
}

func newSearchOracle(t *testing.T, seed uint64) *searchOracle {
	options := APIOptions{Protected: true, Tenants: true}
	s := open(t, cluster.Options{Partitions: 2, Checks: identity.Checks{Authorizations: true, Tenants: true}}, options)
	s.as("").must("POST", "/setup/user", `{"username":"ada","password":"secret"}`)
	o := &searchOracle{t: t, rand: rand.New(rand.NewPCG(seed, 0)), api: NewAPI(s.cluster, options)}
	o.plans.taken = map[planChoice]bool{}
	o.api.reader.OverridePlans(o.plans.choose)
	server := httptest.NewServer(New(Options{Handlers: o.api.Handlers(), Middleware: o.api.Authenticate}))
	t.Cleanup(server.Close)
	s.url = server.URL + Base
	o.admin = s.as("ada")
	o.admin.runScript(`
		POST /tenants {"tenantId":"red","name":"Red"} -> 201
		PUT /tenants/red/users/ada -> 204
		POST /groups {"groupId":"hr","name":"HR"} -> 201
		POST /groups {"groupId":"law","name":"Law"} -> 201`)
	s.client = &http.Client{Transport: s.transport} // the administrator's client validates each item once
	o.callers = []*oracleCaller{{testServer: s.as("ada"), name: "ada", tenants: oracleTenants, isAdmin: true}}
	for i, name := range oracleUsers {
		o.callers = append(o.callers, o.newCaller(s.as(name), name, [][]string{oracleTenants, {"<default>"}, {"red"}}[i]))
	}
	return o
}

// oracleCaller is a user with random permissions.
type oracleCaller struct {
	*testServer
	name            string
	isAdmin         bool
	tenants, groups []string
	taskProperties  []string
	permissions     map[string][]string // resource IDs by permission type, or by resource type for READ
}

func (c *oracleCaller) hasTenant(r *oracleRow) bool {
	return r.text("tenantId") == "" || slices.Contains(c.tenants, r.text("tenantId"))
}

func (c *oracleCaller) has(permission, id string) bool {
	return c.isAdmin || slices.Contains(c.permissions[permission], id) || slices.Contains(c.permissions[permission], "*")
}

func (o *searchOracle) newCaller(s *testServer, name string, tenants []string) *oracleCaller {
	c := &oracleCaller{testServer: s, name: name, tenants: tenants, groups: someOf(o.rand, oracleGroups...),
		taskProperties: someOf(o.rand, "assignee", "candidateUsers", "candidateGroups"), permissions: map[string][]string{}}
	o.admin.must("POST", "/users", toJSON(object{"username": name, "password": "secret"}))
	for _, tenant := range tenants {
		o.admin.send("PUT", "/tenants/"+tenant+"/users/"+name, "")
	}
	for _, group := range c.groups {
		o.admin.must("PUT", "/groups/"+group+"/users/"+name, "")
	}
	for _, property := range c.taskProperties {
		o.admin.must("POST", "/authorizations", toJSON(object{"ownerType": "USER", "ownerId": name,
			"resourceType": "USER_TASK", "resourcePropertyName": property, "permissionTypes": []string{"READ"}}))
	}
	byID := map[[2]string][]string{}
	for _, p := range []struct {
		resource, permission string
		ids                  []string
	}{
		{"PROCESS_DEFINITION", "READ_PROCESS_DEFINITION", oracleProcesses},
		{"PROCESS_DEFINITION", "READ_PROCESS_INSTANCE", oracleProcesses},
		{"PROCESS_DEFINITION", "READ_USER_TASK", oracleProcesses},
		{"DECISION_DEFINITION", "READ_DECISION_DEFINITION", []string{"rate"}},
		{"DECISION_DEFINITION", "READ_DECISION_INSTANCE", []string{"rate"}},
		{"DECISION_REQUIREMENTS_DEFINITION", "READ", []string{"rating"}},
		{"RESOURCE", "READ", []string{"alpha.txt", "beta.txt"}},
		{"AUDIT_LOG", "READ", []string{"ADMIN", "USER_TASKS", "DEPLOYED_RESOURCES"}},
		{"BATCH", "READ", []string{"*"}},
	} {
		ids := oneOf(o.rand, someOf(o.rand, p.ids...), someOf(o.rand, p.ids...), p.ids, []string{"*"}, nil)
		if name == oracleUsers[0] && p.resource == "PROCESS_DEFINITION" { // always one caller whom migrations affect
			ids = oracleProcesses[:1]
		}
		if c.permissions[p.permission] = ids; p.permission == "READ" {
			c.permissions[p.resource] = ids
		}
		for _, id := range ids {
			byID[[2]string{p.resource, id}] = append(byID[[2]string{p.resource, id}], p.permission)
		}
	}
	for at, permissions := range byID {
		o.admin.must("POST", "/authorizations", toJSON(object{"ownerType": "USER", "ownerId": name,
			"resourceType": at[0], "resourceId": at[1], "permissionTypes": permissions}))
	}
	return c
}

type planChoice struct {
	name   string
	answer bool
}

// planEnumerator runs a request with each combination of the choices that the planner makes for it.
type planEnumerator struct {
	mu     sync.Mutex
	forced []planChoice
	asked  []planChoice // the other choices of the current run, with their first estimates
	taken  map[planChoice]bool
}

func (p *planEnumerator) choose(name string, estimate bool) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	hasName := func(c planChoice) bool { return c.name == name }
	if i := slices.IndexFunc(p.forced, hasName); i >= 0 {
		estimate = p.forced[i].answer
	} else if !slices.ContainsFunc(p.asked, hasName) {
		p.asked = append(p.asked, planChoice{name, estimate})
	}
	p.taken[planChoice{name, estimate}] = true
	return estimate
}

// force sets the forced choices, and returns the other choices that were asked since the last call.
func (p *planEnumerator) force(forced []planChoice) (asked []planChoice) {
	p.mu.Lock()
	defer p.mu.Unlock()
	asked, p.forced, p.asked = p.asked, forced, nil
	return asked
}

// each calls run for every plan that starts with the forced choices, and returns the first error.
func (p *planEnumerator) each(forced []planChoice, run func() error) error {
	p.force(forced)
	err := run()
	asked := p.force(nil)
	if err != nil {
		return fmt.Errorf("%w\nplan: %v", err, slices.Concat(forced, asked))
	}
	for i, c := range asked {
		if !slices.Contains(planChoices, c.name) {
			return fmt.Errorf("add %q to planChoices", c.name)
		}
		if err := p.each(slices.Concat(forced, asked[:i], []planChoice{{c.name, !c.answer}}), run); err != nil {
			return err
		}
	}
	return nil
}

// checkOperations checks each filter field with each of its operators, and each sort field.
func (o *searchOracle) checkOperations() {
	defined, reads := o.operations(), readOperations()
	for i := range contract.Operations {
		op := &contract.Operations[i]
		definition, isDefined := defined[op.Path]
		if !isDefined {
			if reads[op.ID] != nil && op.RequestType != "" && !slices.Contains(eventStatistics, op.ID) {
				o.t.Errorf("the oracle does not define %s", op.ID)
			}
			continue
		}
		if err := o.checkOperation(op, definition); err != nil {
			o.t.Errorf("%s: %v", op.ID, err)
		}
	}
}

func (o *searchOracle) checkOperation(op *contract.Operation, definition oracleOperation) error {
	body := requestSchema(op)
	if err := definition.requirePredicates(op); err != nil {
		return err
	}
	check := func(c *oracleCaller, walks bool, build func(*requestGenerator) object) error {
		call := oracleCall{oracle: o, oracleOperation: definition, op: op, caller: c, walks: walks}
		if !call.selectRows() {
			return nil
		}
		call.request = build(&requestGenerator{rand: o.rand, rows: call.rows})
		return call.check()
	}
	type variant struct{ field, operator, sort string }
	variants := slices.Repeat([]variant{{}}, 6)
	for _, field := range body.property("filter").fields() {
		operators := append(body.property("filter").property(field).fields(), "")
		if testing.Short() {
			operators = []string{oneOf(o.rand, operators...), oneOf(o.rand, operators...)}
		}
		for _, operator := range operators {
			variants = append(variants, variant{field: field, operator: operator})
		}
		if body.property("filter").property(field).keyword("items") != nil { // the list's items have the operators
			variants = append(variants, slices.Repeat([]variant{{field: field}}, 6)...)
		}
	}
	for _, field := range body.property("sort").at("items").property("field").enum() {
		variants = append(variants, variant{sort: field})
	}
	for _, v := range variants {
		err := check(oneOf(o.rand, o.callers[0], oneOf(o.rand, o.callers[1:]...)), false, func(g *requestGenerator) object {
			request := g.request(body, v.field, v.operator)
			if v.sort != "" {
				request["sort"] = []any{object{"field": v.sort, "order": oneOf(o.rand, "ASC", "DESC")}}
			}
			return request
		})
		if err != nil {
			return err
		}
	}
	for _, text := range specialRequests[op.Path] {
		for _, c := range o.callers {
			if err := check(c, true, func(*requestGenerator) (request object) {
				_ = json.Unmarshal([]byte(text), &request)
				return request
			}); err != nil {
				return err
			}
		}
	}
	return nil
}

// requirePredicates returns an error for a filter or sort field that is neither shown by the items nor derived.
func (d oracleOperation) requirePredicates(op *contract.Operation) error {
	body, known := requestSchema(op), slices.Concat(searchColumns()[op.ID], []string{"$or"})
	if len(d.entity.rows) == 0 && d.aggregate != nil {
		return nil // this history cannot tell which fields the rows have
	}
	for _, r := range d.entity.rows[:min(1, len(d.entity.rows))] {
		known = slices.AppendSeq(slices.AppendSeq(known, maps.Keys(r.derived)), maps.Keys(r.item))
	}
	for _, field := range slices.Concat(body.property("filter").fields(),
		body.property("filter").property("$or").at("items").fields(),
		body.property("sort").at("items").property("field").enum()) {
		if !slices.Contains(known, field) {
			return fmt.Errorf("the oracle has no predicate for the field %s", field)
		}
	}
	return nil
}

// oracleCall is one request of a caller.
type oracleCall struct {
	oracleOperation
	oracle  *searchOracle
	op      *contract.Operation
	caller  *oracleCaller
	path    string
	status  int        // the expected status
	rows    oracleRows // all rows that the operation covers
	request object
	walks   bool // check more than the first page; otherwise chance decides
}

// selectRows picks the parent, preferably one with rows, and reports whether the history has one.
func (c *oracleCall) selectRows() bool {
	if c.path, c.status, c.rows = c.op.Path, http.StatusOK, c.entity.rows; c.parent == nil {
		return true
	}
	if len(c.parent.rows) == 0 {
		return false
	}
	var parent *oracleRow
	for range 6 {
		parent = oneOf(c.oracle.rand, c.parent.rows...)
		if c.rows = c.within(parent); len(c.rows) > 0 {
			break
		}
	}
	c.path = placeholder.ReplaceAllString(c.path, parent.text(c.parent.key))
	if c.caller.hasTwoReasonsToFail(c.parent, parent) {
		c.caller = c.oracle.callers[0]
	}
	c.status = c.caller.statusOf(c.parent, parent)
	if c.status == http.StatusNotFound && (c.aggregate != nil || strings.Contains(c.path, "variable-names")) {
		c.status, c.rows = http.StatusOK, nil // these are empty for an unknown parent
	}
	return true
}

// hasTwoReasonsToFail reports whether the caller lacks both the tenant and the permission, so either status is right.
func (c *oracleCaller) hasTwoReasonsToFail(e *oracleEntity, r *oracleRow) bool {
	member := *c
	member.tenants = oracleTenants
	return !c.hasTenant(r) && !e.canRead(&member, r)
}

func (c *oracleCaller) statusOf(e *oracleEntity, r *oracleRow) int {
	switch {
	case !c.hasTenant(r):
		return http.StatusNotFound
	case !e.canRead(c, r):
		return http.StatusForbidden
	}
	return http.StatusOK
}

// check compares the responses of all plans with the oracle's.
func (c *oracleCall) check() error {
	filter := object{}
	maps.Copy(filter, c.defaults)
	requested, _ := withoutEmptyLists(c.request["filter"]).(object)
	maps.Copy(filter, requested)
	matches := c.rows.keep(func(r *oracleRow) bool {
		return (c.isAuthorizedByParent || c.entity.canRead(c.caller, r)) && c.entity.matches(r, filter)
	})
	sort, _ := c.request["sort"].([]any)
	run := func() error { return c.checkStatistic(c.aggregate(matches), sort) }
	if c.aggregate == nil {
		if len(sort) > 0 && sort[len(sort)-1].(object)["order"] == "DESC" { // ties follow the last field's direction
			slices.Reverse(matches)
		}
		slices.SortStableFunc(matches, func(a, b *oracleRow) int { return compareBySort(sort, a.get, b.get) })
		random := c.oracle.rand
		limit, from, walks := 1+random.IntN(8), random.IntN(len(matches)+1), c.walks || random.IntN(4) == 0
		run = func() error { return c.checkPages(matches, limit, from, walks) }
	}
	if c.status != http.StatusOK {
		run = func() error {
			_, err := c.send(nil)
			return err
		}
	}
	if err := c.oracle.plans.each(nil, run); err != nil {
		return fmt.Errorf("%w\n%s %.2000s\nas %s with %v", err, c.path, toJSON(c.request), c.caller.name, c.caller.permissions)
	}
	return nil
}

// send sends the request for a page, and returns an error if the status is not the expected one.
func (c *oracleCall) send(page object) (testResponse, error) {
	if delete(c.request, "page"); page != nil {
		c.request["page"] = page
	}
	body := toJSON(c.request)
	if c.op.Method == http.MethodGet {
		body = ""
	}
	c.oracle.compared++
	got := c.caller.send(c.op.Method, c.path, body)
	if got.status != c.status {
		return got, fmt.Errorf("want status %d, got %.500v", c.status, got)
	}
	return got, nil
}

// checkPages checks the first page. If walks is set, it also checks the total alone, a page at an offset, and the
// pages around that one.
func (c *oracleCall) checkPages(want oracleRows, limit, from int, walks bool) error {
	checkPage := func(page object, start, end int) (testResponse, error) {
		if page["limit"] == nil {
			page["limit"] = limit
		}
		got, err := c.send(page)
		if err != nil {
			return got, err
		}
		items := []any{}
		for _, r := range want[min(max(0, start), len(want)):min(end, len(want))] {
			items = append(items, c.oracle.itemFor(c.caller, r))
		}
		if fmt.Sprint(got.at("page", "totalItems")) != fmt.Sprint(len(want)) || !reflect.DeepEqual(got.at("items"), items) {
			err = fmt.Errorf("want a total of %d and %.1500s\ngot %v and %.1500s", len(want), toJSON(items),
				got.at("page", "totalItems"), toJSON(got.at("items")))
		}
		return got, err
	}
	if _, err := checkPage(object{}, 0, limit); err != nil || !walks {
		return err
	}
	if _, err := checkPage(object{"limit": 0}, 0, 0); err != nil {
		return err
	}
	middle, err := checkPage(object{"from": from}, from, from+limit)
	if err != nil || from == len(want) || c.op.ID == "searchUserTaskEffectiveVariables" { // which has no cursors
		return err
	}
	if _, err := checkPage(object{"after": middle.text("page", "endCursor")}, from+limit, from+2*limit); err != nil {
		return err
	}
	_, err = checkPage(object{"before": middle.text("page", "startCursor")}, from-limit, from)
	return err
}

// checkStatistic checks the items of a statistic, their order and their second page. Ties can have any order.
func (c *oracleCall) checkStatistic(want []object, sort []any) error {
	got, err := c.send(nil)
	if err != nil {
		return err
	}
	items := got.at("items").([]any)
	var gotTexts, wantTexts []string
	for _, item := range items {
		gotTexts = append(gotTexts, toJSON(item))
	}
	for _, item := range want {
		wantTexts = append(wantTexts, toJSON(item))
	}
	slices.Sort(gotTexts)
	if slices.Sort(wantTexts); !slices.Equal(gotTexts, wantTexts) {
		return fmt.Errorf("want %v\ngot  %v", wantTexts, gotTexts)
	}
	if !slices.IsSortedFunc(items, func(a, b any) int {
		return compareBySort(sort, (&oracleRow{item: a.(object)}).get, (&oracleRow{item: b.(object)}).get)
	}) {
		return fmt.Errorf("the items are not sorted: %v", got)
	}
	paging := requestSchema(c.op).property("page")
	if paging == nil || len(items) < 2 {
		return nil
	}
	page := object{"limit": 1, "from": 1}
	if paging.property("from") == nil {
		first, _ := c.send(object{"limit": 1})
		page = object{"limit": 1, "after": first.text("page", "endCursor")}
	}
	second, err := c.send(page)
	if err == nil && (fmt.Sprint(second.at("page", "totalItems")) != fmt.Sprint(len(items)) ||
		!reflect.DeepEqual(second.at("items"), items[1:2])) {
		err = fmt.Errorf("want the second of %v\ngot %v", gotTexts, second)
	}
	return err
}

// checkLookups checks that getting an entity by its key agrees with the search about the caller and the fields.
func (o *searchOracle) checkLookups() {
	for _, name := range slices.Sorted(maps.Keys(o.entities)) {
		e := o.entities[name]
		for n := 0; n < 12 && e.key != "" && len(e.rows) > 0; n++ {
			c, r := o.callers[n%len(o.callers)], oneOf(o.rand, e.rows...)
			if c.hasTwoReasonsToFail(e, r) {
				continue
			}
			got, want := c.send("GET", "/"+name+"/"+r.text(e.key), ""), maps.Clone(o.itemFor(c, r))
			if name == "variables" {
				delete(want, "isTruncated")
				want["value"] = r.get("value")
			}
			if status := c.statusOf(e, r); got.status != status || status == http.StatusOK && mismatches(want, got.body, "") != nil {
				o.t.Errorf("%s as %s: want %d %.1000s\ngot %.1000v", name, c.name, status, toJSON(want), got)
			}
		}
	}
}

// checkCallHierarchies checks that each called instance has its readable ancestors, up to the first deleted one.
func (o *searchOracle) checkCallHierarchies() {
	instances := o.rows("process-instances")
	for i, r := range instances.keep(func(r *oracleRow) bool { return r.get("parentProcessInstanceKey") != nil }) {
		c := o.callers[i%len(o.callers)]
		if !canReadInstance(c, r) {
			c = o.callers[0]
		}
		var want []any
		for up := (oracleRows{r}); len(up) > 0; up = instances.where("processInstanceKey", up[0].get("parentProcessInstanceKey")) {
			if canReadInstance(c, up[0]) {
				want = slices.Insert(want, 0, any(object{"processInstanceKey": up[0].get("processInstanceKey")}))
			}
		}
		got := c.send("GET", "/process-instances/"+r.text("processInstanceKey")+"/call-hierarchy", "")
		if mismatches(want, got.body, "") != nil {
			o.t.Errorf("call hierarchy as %s: want %v, got %v", c.name, want, got)
		}
	}
}

// checkTenants checks that all data about instances has a tenant. Every caller sees the rows that have none.
func (o *searchOracle) checkTenants() {
	for name, e := range o.entities {
		for _, r := range e.rows {
			if r.text("tenantId") == "" && (r.get("processInstanceKey") != nil || r.get("decisionEvaluationKey") != nil) {
				o.t.Errorf("%s: no tenant in %s", name, toJSON(r.item))
				break
			}
		}
	}
}
