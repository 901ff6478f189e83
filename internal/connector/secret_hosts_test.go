package connector_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/secretstore"
	"github.com/tutti-io/tutti/tuttitest"
)

func TestSecretsGoOnlyToTheirTenantsAndHosts(t *testing.T) {
	rules, err := connector.ParseSecretRules(secretstore.Rules{
		{Names: []string{"KEY"}, Hosts: []string{"localhost"}},
		{Names: []string{"PATH"}, Hosts: []string{"127.0.0.0/8"}},
		{Names: []string{"TOKEN"}, Tenants: []string{"north"}},
	})
	if err != nil {
		t.Fatal(err)
	}
	w := open(t, func(o *connector.Options) { o.SecretRules = rules })
	var requests atomic.Int32
	byAddress := serve(t, func(http.ResponseWriter, *http.Request) { requests.Add(1) }).URL
	byName := strings.Replace(byAddress, "127.0.0.1", "localhost", 1)
	const key, refused = "\nheaders.Key = {{secrets.KEY}}", "the secret KEY may be sent only to localhost"
	for lines, want := range map[string]string{
		"url = " + byAddress + key:                              refused,
		"url = " + byAddress + "/secrets.KEY":                   refused,
		`url = ="` + byName + `" + suffix` + key:                refused,
		"url = " + byName + key + "\nheaders.Host = other.test": refused,
		"url = " + byName + "\nauthentication.type = oauth-client-credentials-flow\n" +
			"authentication.clientSecret = {{secrets.KEY}}\nauthentication.oauthTokenEndpoint = " + byAddress: refused,
		"url = " + byName + "/{{secrets.PATH}}" + key: "the secret PATH may be sent only to 127.0.0.0/8",
		"url = " + byName + "/{{secrets.TOKEN}}":      "the secret TOKEN is not defined",
	} {
		w.runRequest(lines, tuttitest.Vars{"suffix": "@" + strings.TrimPrefix(byAddress, "http://")}).
			HasIncidentAt("request").MessageContains(want)
	}
	if n := requests.Load(); n > 0 {
		t.Errorf("%d requests were sent", n)
	}
	w.runRequest("url = "+byAddress+"/{{secrets.PATH}}", nil).IsCompleted()
	w.runRequest("url = "+byName+"/{{secrets.KEY}}\nstoreResponse = true\n"+
		"# resultExpression = ={name: document.metadata.fileName}", nil).IsCompleted().HasVariable("name", "***")

	o := w.webhookClient(t)
	for source, want := range map[string]string{
		`"{{secrets.QUOTED}}"`: "200", `"{{secrets.KEY}}"`: "500", "camunda.secrets.KEY": "500",
		`"{{secrets.TOKEN}}"`: "500", "camunda.secrets.TOKEN": "500",
	} {
		w.deployWebhook("p", "inbound.context = p\ninbound.verificationExpression = ={body: "+source+"}")
		o.expect("GET p", "", want)
	}
}
