package rest

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

func TestClusterVariableMetadata(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	hundred := `"0":0`
	for i := 1; i < 100; i++ {
		hundred += fmt.Sprintf(`,"%d":0`, i)
	}
	s.runScript(`
		POST /cluster-variables/global {"name":"a","value":1,"metadata":{"n":9,"team":"ops"}} -> 200 {"n":9,"team":"ops"}
		PUT /cluster-variables/global/a {"value":2} -> 200 "metadata":{"n":9,"team":"ops"}
		POST /expression/evaluation {"expression":"=camunda.vars.env"} -> 200 "result":{"a":2}
		POST /cluster-variables/global {"name":"b","value":1,"metadata":{"team":"ops"}} -> 200
		PUT /cluster-variables/global/b {"value":1,"metadata":{"n":10.5}} -> 200
		GET /cluster-variables/global/b -> 200 "metadata":{"n":10.5}
		POST /cluster-variables/tenants/%3Cdefault%3E {"name":"c","value":1,"metadata":{"n":"9","a.\"b":""}} -> 200
		POST /cluster-variables/global {"name":"d","value":1,"kind":"SECRET_REFERENCE"} -> 200 "metadata":{}
		POST /cluster-variables/global {"name":"e","value":1,"metadata":{"n":true}} -> 400
		POST /cluster-variables/global {"name":"e","value":1,"metadata":{"n":1e999999}} -> 400 exponent
		POST /cluster-variables/global {"name":"e","value":1,"metadata":{"n":1,` + hundred + `}} -> 400
		POST /cluster-variables/global {"name":"e","value":1,"metadata":{` + hundred + `}} -> 200
		PUT /cluster-variables/global/e {"value":1,"metadata":{}} -> 200 "metadata":{}
		POST /cluster-variables/search {"filter":{"kind":"SECRET_REFERENCE"}} \
			-> 200 "kind":"SECRET_REFERENCE","metadata":{},"name":"d"
		POST /cluster-variables/search {"filter":{"kind":"JSON"}} -> 200 "totalItems":4
		POST /cluster-variables/search {} -> 200 "metadata":{"n":10.5}
		POST /cluster-variables/search {"filter":{"metadata":{"n":{"$gt":"1"}}}} -> 400 requires a number`)
	for filter, want := range map[string]string{
		`"n":{"$eq":9.0}`: "a", `"n":{"$eq":"9"}`: "c", `"n":{"$neq":9}`: "bcde", `"n":{"$in":["9",10.5]}`: "bc",
		`"n":{"$gt":9}`: "b", `"n":{"$gte":9,"$lt":10.5}`: "a", `"n":{"$lte":1e2}`: "ab", `"n":{"$like":"9*"}`: "c",
		`"n":{"$exists":false}`: "de", `"n":{"$exists":true},"team":{"$like":"*p?"}`: "a", `"a.\"b":{"$eq":""}`: "c",
	} {
		found := s.must("POST", "/cluster-variables/search", `{"sort":[{"field":"name"}],"filter":{"metadata":{`+filter+`}}}`)
		got := ""
		for i := range found.at("items").([]any) {
			got += found.text("items", i, "name")
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", filter, got, want)
		}
	}
}
