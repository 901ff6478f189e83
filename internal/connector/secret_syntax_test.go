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
		o.Substituted = &secretstore.History{}
		_, _ = o.Substituted.Track(secrets).Lookup(t.Context(), "KEY")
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
