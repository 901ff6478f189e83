package rest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

// checkSearches runs lines such as "sort name: c b a" or `filter "name":"x": b` against a search, and compares the
// values of the field id in the results. It also checks each order in reverse and page by page. Items whose id is not
// a, b or c are built in, and are ignored.
func (s *testServer) checkSearches(path, id, lines string) {
	s.t.Helper()
	search := func(body string) (ids []string, page testResponse) {
		page = s.must("POST", path, body)
		for i := range page.at("items").([]any) {
			if value := page.text("items", i, id); len(value) == 1 && value != "*" {
				ids = append(ids, value)
			}
		}
		return ids, page
	}
	for line := range strings.Lines(strings.TrimSpace(lines)) {
		line = strings.TrimSpace(line)
		i := strings.LastIndex(line, ":")
		kind, argument, _ := strings.Cut(line[:i], " ")
		want := strings.Fields(line[i+1:])
		expect := func(how string, got []string) {
			s.t.Helper()
			if !slices.Equal(got, want) {
				s.t.Errorf("%s, %s%s: got %v", path, line, how, got)
			}
		}
		if kind == "filter" {
			got, _ := search(`{"filter":{` + argument + `}}`)
			slices.Sort(got)
			expect("", got)
			continue
		}
		var paged []string
		for after := ""; ; {
			ids, page := search(`{"sort":[{"field":"` + argument + `"}],"page":{"limit":2` + after + `}}`)
			if paged = append(paged, ids...); page.at("items", 0) == nil {
				break
			}
			after = fmt.Sprintf(`,"after":%q`, page.text("page", "endCursor"))
		}
		expect(" in pages", paged)
		reversed, _ := search(`{"sort":[{"field":"` + argument + `","order":"DESC"}]}`)
		slices.Reverse(reversed)
		expect(" descending", reversed)
	}
}

func TestIdentitySearches(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	for _, e := range [][3]string{{"b", "y", "1"}, {"c", "x", "2"}, {"a", "z", "3"}} {
		s.runScript(strings.NewReplacer("<id>", e[0], "<name>", e[1], "<n>", e[2]).Replace(`
			POST /users {"username":"<id>","password":"x","name":"<name>","email":"<n>@example.com"} -> 201
			POST /groups {"groupId":"<id>","name":"<name>"} -> 201
			POST /roles {"roleId":"<id>","name":"<name>"} -> 201
			POST /tenants {"tenantId":"<id>","name":"<name>"} -> 201
			POST /mapping-rules {"mappingRuleId":"<id>","name":"<name>","claimName":"n<n>","claimValue":"v<name>"} -> 201`))
	}
	named := func(id string) string {
		return strings.ReplaceAll(`sort ~: a b c
			sort name: c b a
			filter "~":"b": b
			filter "name":"x": c
			filter "~":{"$neq":"a"},"$or":[{"name":"z"},{"name":"y"}]: b`, "~", id)
	}
	rules := named("mappingRuleId") + `
		sort claimName: b c a
		sort claimValue: c b a
		filter "claimName":"n3": a
		filter "claimValue":"vx": c`
	s.checkSearches("/users/search", "username", named("username")+`
		sort email: b c a
		filter "email":{"$like":"?@example.*","$notIn":["1@example.com"]}: a c
		filter "email":{"$like":"\\*"}:
		filter "name":{"$exists":true,"$in":["x","y"]}: b c`)
	s.checkSearches("/groups/search", "groupId", named("groupId"))
	s.checkSearches("/roles/search", "roleId", named("roleId"))
	s.checkSearches("/mapping-rules/search", "mappingRuleId", rules)
	s.must("PUT", "/tenants/b", `{"name":"y"}`) // keeps its position
	s.checkSearches("/tenants/search", "tenantId", `sort key: b c a
		sort tenantId: a b c
		sort name: c b a
		filter "tenantId":"b": b
		filter "name":"x": c`)

	ids := map[string]string{
		"users": "username", "clients": "clientId", "groups": "groupId", "roles": "roleId", "mapping-rules": "mappingRuleId",
	}
	for container, members := range map[string]string{
		"groups": "users clients mapping-rules", "roles": "users clients groups mapping-rules",
		"tenants": "users clients groups roles mapping-rules",
	} {
		for _, kind := range strings.Fields(members) {
			for _, id := range []string{"b", "c", "a"} {
				s.must("PUT", "/"+container+"/a/"+kind+"/"+id, "")
			}
			lines := map[string]string{"mapping-rules": rules, "roles": named("roleId")}[kind]
			s.checkSearches("/"+container+"/a/"+kind+"/search", ids[kind], "sort "+ids[kind]+": a b c\n"+lines)
			s.checkSearches("/"+container+"/b/"+kind+"/search", ids[kind], "sort "+ids[kind]+":")
		}
	}
	s.checkSearches("/groups/a/roles/search", "roleId", "sort roleId: a")
	s.runScript(`
		PUT /roles/b/groups/a -> 204
		PUT /roles/c/groups/a -> 204`)
	s.checkSearches("/groups/a/roles/search", "roleId", named("roleId"))

	const grant = `POST /authorizations {"permissionTypes":["READ"],`
	s.runScript(
		grant + `"ownerType":"USER","ownerId":"a","resourceType":"MESSAGE","resourceId":"y"} -> 201` + "\n" +
			grant + `"ownerType":"CLIENT","ownerId":"b","resourceType":"USER_TASK","resourcePropertyName":"assignee"} -> 201` + "\n" +
			grant + `"ownerType":"GROUP","ownerId":"c","resourceType":"GROUP","resourceId":"x"} -> 201`)
	s.checkSearches("/authorizations/search", "ownerId", `sort ownerId: a b c
		sort ownerType: b c a
		sort resourceType: c a b
		filter "ownerId":"a": a
		filter "ownerType":"GROUP": c
		filter "resourceType":"MESSAGE": a
		filter "resourceIds":["x","y"]: a c
		filter "resourcePropertyNames":["assignee"]: b`)
	s.runScript(`
		POST /authorizations/search {"filter":{"resourceIds":["x","y"]},"sort":[{"field":"resourceId"}],"page":{"limit":1}} -> 200 "ownerId":"c"
		POST /authorizations/search {"filter":{"resourcePropertyNames":["assignee","candidateUsers"]},\
			"sort":[{"field":"resourcePropertyName","order":"DESC"}],"page":{"limit":1}} -> 200 candidateUsers
		POST /users/search {"page":{"from":2,"limit":5}} -> 200 "items":[{"email":"2@example.com","name":"x","username":"c"}]
		POST /users/search {"page":{"limit":0}} -> 200 "totalItems":3
		POST /users/search {"page":{"limit":10001}} -> 400`)
	cursor := s.must("POST", "/users/search", `{"page":{"from":1}}`).text("page", "startCursor")
	s.runScript(`POST /users/search {"page":{"before":"` + cursor + `"}} -> 200 "name":"z","username":"a"}]`)
}

func TestGlobalListenerSearches(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	s.runScript(`
		POST /global-task-listeners {"id":"a","type":"z","eventTypes":["creating","updating"],"priority":10,"retries":2} -> 201
		POST /global-task-listeners {"id":"b","type":"x","eventTypes":["creating"],"priority":100,"retries":10} -> 201`)
	s.must("PUT", "/global-task-listeners/a",
		`{"type":"z","eventTypes":["creating","updating"],"priority":9,"retries":2,"afterNonGlobal":true}`)
	s.checkSearches("/global-task-listeners/search", "id", `sort id: a b
		sort type: b a
		sort priority: a b
		sort afterNonGlobal: b a
		filter "id":"b": b
		filter "type":{"$like":"z*"}: a
		filter "retries":{"$gt":2}: b
		filter "priority":{"$lte":9,"$gte":-1}: a
		filter "priority":{"$in":[100]}: b
		filter "afterNonGlobal":false: b
		filter "eventTypes":["updating"]: a
		filter "eventTypes":["creating",{"$neq":"updating"}]: b
		filter "source":"API": a b
		filter "source":"CONFIGURATION":`)
	s.must("POST", "/global-task-listeners/search", `{"sort":[{"field":"source"}]}`)
}

func TestClusterVariableSearches(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	long := strings.Repeat("x", 10_000)
	s.runScript(`
		POST /tenants {"tenantId":"red","name":"Red"} -> 201
		POST /cluster-variables/tenants/red {"name":"a","value":2} -> 200
		POST /cluster-variables/tenants/%3Cdefault%3E {"name":"b","value":"` + long + `"} -> 200`)
	s.checkSearches("/cluster-variables/search", "name", "sort tenantId: b a")
	s.must("POST", "/cluster-variables/global", `{"name":"c","value":1}`)
	s.checkSearches("/cluster-variables/search", "name", `sort name: a b c
		sort value: b c a
		filter "name":{"$in":["a","c"]}: a c
		filter "value":"2": a
		filter "scope":{"$neq":"TENANT"}: c
		filter "tenantId":"red": a
		filter "isTruncated":true: b
		filter "isTruncated":false: a c`)
	for query, isWhole := range map[string]bool{"": false, "?truncateValues=true": false, "?truncateValues=false": true} {
		found := s.must("POST", "/cluster-variables/search"+query, `{"filter":{"isTruncated":true}}`)
		if strings.Contains(found.String(), long) != isWhole || found.at("items", 0, "isTruncated") != !isWhole {
			t.Errorf("%q: got %.200s", query, found)
		}
	}
	s.expect(s.send("GET", "/cluster-variables/tenants/%3Cdefault%3E/b", ""), 200, long)
}
