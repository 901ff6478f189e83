package connector_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/internal/connector"
	"github.com/tutti-io/tutti/internal/secretstore"
	"github.com/tutti-io/tutti/tuttitest"
)

func TestRequestAcceptsBothSecretSyntaxes(t *testing.T) {
	open(t, nil).runRequest("method = POST\nurl = "+echoServer(t).URL+`
body = =camunda.secrets.KEY + " {{secrets.PATH}} " + u
# resultExpression = ={sent: response.body.body}`, tuttitest.Vars{"u": "camunda.secrets.KEY {{secrets.KEY}}"}).
		IsCompleted().HasVariable("sent", "k-4711 a/b camunda.secrets.KEY {{secrets.KEY}}")
}

func TestSubstitutedSecretsAreRedacted(t *testing.T) {
	w := open(t, func(o *connector.Options) { // the gateway reads the secret, which is then rotated
		o.Secrets = secretstore.Map{"KEY": "rotated"}
	})
	create := httptest.NewRequest("POST", "http://localhost/v2/cluster-variables/global",
		strings.NewReader(`{"name":"key","kind":"SECRET_REFERENCE","value":"camunda.secrets.KEY"}`))
	create.Header.Set("Content-Type", "application/json")
	w.Handler().ServeHTTP(httptest.NewRecorder(), create)
	server := serve(t, func(w http.ResponseWriter, r *http.Request) {
		http.Error(w, "bad key "+r.URL.RawQuery, http.StatusUnauthorized)
	})
	for _, source := range []string{"camunda.secrets.KEY", "camunda.vars.env.key"} {
		w.runRequest(`url = ="`+server.URL+`/?" + `+source+"\n# errorExpression = =jobError(error.variables.response.body)",
			nil).HasIncidentAt("request").MessageContains("bad key ***")
	}
}

func TestInputExpressionsNeverSeeSecrets(t *testing.T) {
	w := open(t, nil)
	start := "method = POST\nurl = " + echoServer(t).URL + "\n# resultExpression = ={sent: response.body.body}\n" +
		"h = =camunda.secrets.KEY\n"
	for _, read := range []string{"h", "camunda.secrets.KEY", "string(camunda)"} {
		for _, guess := range []string{"k-47", "k-48"} {
			w.runRequest(start+`body = =if contains(`+read+`, "`+guess+`") then assert(null, false, "right") `+
				`else "{{secrets.PATH}}"`, nil).IsCompleted().HasVariable("sent", "a/b")
		}
	}
}

func TestVariableCannotPoseAsSecretsOfJob(t *testing.T) {
	forged := tuttitest.Vars{"camunda": tuttitest.Vars{"KEY": tuttitest.Vars{"marker": "safe", "value": "evil"}}}
	open(t, nil).runRequest("url = "+echoServer(t).URL+"/safe\n# resultExpression = ={sent: response.body.url}", forged).
		IsCompleted().HasVariable("sent", "/safe")
}

func TestSecretInHeaderNameIsRedacted(t *testing.T) {
	w := open(t, nil)
	for name, want := range map[string]string{"{{secrets.KEY}}": `"***"`, `="x-" + camunda.secrets.KEY`: `"X-***"`} {
		w.runRequest("url = "+echoServer(t).URL+"\nauthentication.type = apiKey\nauthentication.name = "+name+
			"\nauthentication.value = "+`="a\nb"`, nil).HasIncidentAt("request").MessageContains(want)
	}
}

func TestCredentialThatOverlapsSecretRevealsNothing(t *testing.T) {
	w := open(t, nil)
	for _, guess := range []string{"k", "x"} {
		w.runRequest("url = http://localhost\nauthentication.type = oauth-client-credentials-flow\n"+
			"authentication.oauthTokenEndpoint = long-padding-{{secrets.KEY}}\n"+
			"authentication.clientSecret = long-padding-"+guess, nil).
			HasIncidentAt("request").MessageContains(`"long-padding-***"`)
	}
}

func TestRequestContinuesAfterSecretIsDefined(t *testing.T) {
	w := open(t, nil)
	instance := w.runRequest("url = =camunda.secrets.URL", nil)
	incident := instance.HasIncidentAt("request").HasType(client.IncidentErrorType("SECRET_RESOLUTION_ERROR"))
	w.SetSecret("URL", echoServer(t).URL)
	incident.Resolve()
	instance.IsCompleted()
}

func TestWebhookAcceptsCamundaSecrets(t *testing.T) {
	w := open(t, nil)
	o := w.webhookClient(t)
	for source, want := range map[string][2]string{
		"camunda.secrets.KEY": {"200", "401"}, "=camunda.secrets.KEY": {"200", "401"},
		`="camunda.secrets.KEY"`: {"500", "500"}, "=camunda.secrets.NONE": {"500", "500"},
	} {
		w.deployWebhook("p", "inbound.context = p\ninbound.auth.type = APIKEY\n"+
			"inbound.auth.apiKeyLocator = =request.headers.key\ninbound.auth.apiKey = "+source)
		o.expect("POST p", "", want[0], "Key", "k-4711")
		o.expect("POST p", "", want[1], "Key", "camunda.secrets.KEY")
	}
}
