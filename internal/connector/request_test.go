package connector_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

func TestRequestInputs(t *testing.T) {
	w, other := open(t, nil), echoServer(t)
	for name, c := range map[string]struct {
		lines string
		see   string // an expression over the echoed request
		want  any
	}{
		"a request is a GET": {``, "method", "GET"},
		"lower-case method":  {`method = delete`, "method", "DELETE"},
		"query parameters are quoted": {`queryParameters = ={q: "a&b", n: 5, many: [1, 2], none: null}`, "url",
			"/order?many=1&many=2&n=5&q=a%26b"},
		"headers": {`headers = ={"X-Order": 17, Accept: "text/plain"}`,
			`headers.XOrder + headers.Accept`, "17text/plain"},
		"a context is sent as JSON": {"method = POST\nbody = ={id: orderId}", "body + headers.ContentType",
			`{"id":"A-17"}application/json`},
		"a string is sent unchanged": {"method = put\nbody = plain", "body", "plain"},
		"a form": {
			"method = POST\nheaders = ={\"content-type\": \"application/x-www-form-urlencoded\"}\nbody = ={a: 1, b: \"x y\"}",
			"body", "a=1&b=x+y"},
		"nulls may be left out": {
			"method = POST\nignoreNullValues = true\nbody = ={a: null, b: [{c: null, d: 1}]}", "body", `{"b":[{"d":1}]}`},
		"a GET has no body": {"body = ={a: 1}", "body", ""},
		"by a password": {
			"authentication.type = basic\nauthentication.username = ada\nauthentication.password = {{secrets.KEY}}",
			"headers.Authorization", "Basic YWRhOmstNDcxMQ=="},
		"by a token": {"authentication.type = bearer\nauthentication.token = {{secrets.KEY}}",
			"headers.Authorization", "Bearer k-4711"},
		"by a key in a header": {"authentication.type = apiKey\nauthentication.apiKeyLocation = " +
			"headers\nauthentication.name = X-Key\nauthentication.value = secrets.KEY", "headers.XKey", "k-4711"},
		"by a key in the address": {"authentication.type = apiKey\nauthentication.apiKeyLocation = " +
			"query\nauthentication.name = key\nauthentication.value = {{ secrets.KEY }}", "url", "/order?key=k-4711"},
		"variables are not inputs": {``, "method + body", "GET"}, // the process has variables with these names
		"a secret within a context": {`headers = ={"X-Key": "<{{secrets.KEY}}>" + orderId}`, "headers.XKey",
			"<k-4711>A-17"},
		"secret through two helper inputs": {
			"token = {{secrets.KEY}}\nkey = =\"<\" + token\nheaders = ={\"X-Key\": key + untrusted}",
			"headers.XKey", "<k-4711{{secrets.KEY}} secrets.KEY",
		},
		"secret in overlapping targets": {
			"token = {{secrets.KEY}}\nheaders = ={A: token}\nheaders.B = =token", "headers.A + headers.B", "k-4711k-4711",
		},
		"variable through a helper input": {
			"token = {{secrets.KEY}}\nkey = =untrusted\nheaders = ={\"X-Key\": key}",
			"headers.XKey", "{{secrets.KEY}} secrets.KEY",
		},
		"reference in a variable": {`headers = ={"X-Key": untrusted}`, "headers.XKey",
			"{{secrets.KEY}} secrets.KEY"},
		"references in the model and a variable": {`headers = ={"X-Key": "{{secrets.KEY}}" + untrusted}`, "headers.XKey",
			"k-4711{{secrets.KEY}} secrets.KEY"},
		"reference as a whole variable": {"method = POST\nbody = =untrusted", "body", "{{secrets.KEY}} secrets.KEY"},
	} {
		t.Run(name, func(t *testing.T) {
			lines := c.lines + "\nurl = " + other.URL + "/order\n# resultExpression = ={seen: response.body." +
				strings.ReplaceAll(c.see, " + ", " + response.body.") + "}"
			w.in(t).runRequest(lines, tuttitest.Vars{
				"orderId":   "A-17",
				"method":    "POST",
				"body":      "no input",
				"untrusted": "{{secrets.KEY}} secrets.KEY",
			}).
				IsCompleted().HasVariable("seen", c.want)
		})
	}
}

func TestResponseHandling(t *testing.T) {
	other := serve(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("X-Left", "3")
		w.Header()["Date"] = nil
		switch r.URL.Path {
		case "/text":
			fmt.Fprint(w, "hello")
		case "/nothing":
			w.WriteHeader(http.StatusNoContent)
		case "/broken":
			w.WriteHeader(http.StatusBadGateway)
			fmt.Fprint(w, `{"why":"tired of `+r.Header.Get("Authorization")+`","`+r.Header.Get("Authorization")+`":1}`)
		default:
			w.WriteHeader(http.StatusNotFound)
			fmt.Fprint(w, `{"why":"never heard of it"}`)
		}
	})
	w := open(t, nil)
	ask := func(t *testing.T, path, lines string) *tuttitest.Instance {
		return w.in(t).runRequest("url = "+other.URL+path+"\n"+lines, nil)
	}
	t.Run("the whole response in a variable", func(t *testing.T) {
		i := ask(t, "/text",
			"# resultVariable = answer\n# resultExpression = ={left: response.headers.`X-Left`, again: body}")
		i.IsCompleted().HasVariable("left", "3").HasVariable("again", "hello")
		var answer struct {
			Status int
			Body   string
		}
		if i.Variable("answer", &answer); answer.Status != 200 || answer.Body != "hello" {
			t.Errorf("got %+v", answer)
		}
	})
	t.Run("a response without a body", func(t *testing.T) {
		ask(t, "/nothing", "# resultExpression = ={status: response.status, body: response.body}").IsCompleted().HasVariable(
			"status", 204).HasVariable("body", nil)
	})
	t.Run("an error that the model catches", func(t *testing.T) {
		ask(t, "/unknown", `# errorExpression = =if error.code = "404" then bpmnError("GONE", "no such order", {why: `+
			`error.variables.response.body.why}) else null`).
			IsCompleted().Element("caught").HasVariable("why", "never heard of it")
	})
	t.Run("a response that the model takes for an error", func(t *testing.T) {
		ask(t, "/text", `# errorExpression = =if response.body = "hello" then bpmnError("GONE", "too friendly") else null`).
			IsCompleted().Passed("caught")
	})
	t.Run("an error that the model ignores", func(t *testing.T) {
		ask(t, "/unknown", `# errorExpression = =ignoreError({found: false})`).IsCompleted().Passed("end").HasVariable(
			"found", false)
	})
	t.Run("a failure as the model wants it", func(t *testing.T) {
		ask(t, "/unknown", `# errorExpression = =jobError("failed with " + error.code, {}, 0)`).HasIncidentAt("request").
			MessageContains("failed with 404")
	})
	t.Run("an expression that is wrong", func(t *testing.T) {
		ask(t, "/text", `# resultExpression = =5`).HasIncidentAt("request").MessageContains(
			"the result expression: expected a context")
	})
	t.Run("an incident has no secrets in it", func(t *testing.T) {
		i := ask(t, "/broken", "authentication.type = bearer\nauthentication.token = {{secrets.TOKEN}}")
		i.HasIncidentAt("request").MessageContains("returned 502 Bad Gateway")
		i.Element("request").HasVariable("error", map[string]any{
			"code":    "502",
			"message": strings.TrimPrefix(other.URL, "http://") + " returned 502 Bad Gateway",
			"variables": map[string]any{
				"response": map[string]any{
					"status":   502,
					"reason":   "Bad Gateway",
					"body":     map[string]any{"why": "tired of Bearer ***", "Bearer ***": 1},
					"document": nil,
					"headers":  map[string]any{"X-Left": "3", "Content-Type": "text/plain; charset=utf-8", "Content-Length": "62"},
				},
			},
		})
	})
}

func TestRetryBackoff(t *testing.T) {
	var asked atomic.Int32
	other := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		if asked.Add(1) == 1 {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	w := open(t, nil)
	i := w.runRequest("url = "+other.URL+"\n# retryBackoff = PT1M", nil)
	i.WaitsAt("request").HasNoIncident()
	w.Advance(59 * time.Second)
	if n := asked.Load(); n != 1 {
		t.Errorf("got %d requests before the backoff ended", n)
	}
	w.Advance(time.Second)
	i.IsCompleted()
}

// Model errors raise an incident without retries.
func TestModelErrors(t *testing.T) {
	w := open(t, nil)
	for lines, want := range map[string]string{
		"url = ftp://example.com": `the input url is "ftp://example.com"; expected an address ` +
			`that begins with http:// or https://`,
		"url = http://h\nmethod = BREW":                   `the input method is "BREW"; expected GET`,
		"url = http://h\nheaders = text":                  `the input headers is a STRING; expected a context`,
		"url = http://h\nreadTimeoutInSeconds = soon":     `expected a whole number of seconds`,
		"url = http://h/{{secrets.NONE}}":                 `the secret NONE is not defined: add it`,
		"url = http://h\nauthentication.type = blood":     `expected noAuth, basic, bearer`,
		"url = http://{{secrets.TOKEN}}/":                 `the input url is "http://***/"`,
		"url = =\"http://h/{{secrets.KEY}}\" + uuid()":    "",
		"url = =\"http://h/\" + uuid() + \"secrets.KEY\"": "",
	} {
		t.Run(lines, func(t *testing.T) {
			if want == "" {
				want = "a string that changes between evaluations"
			}
			w.in(t).runRequest(lines, nil).HasIncidentAt("request").HasType(client.IncidentErrorTypeJobNoRetries).
				MessageContains(
					want)
		})
	}
}

func TestClientCredentialsFlow(t *testing.T) {
	tokenServer := serve(t, func(w http.ResponseWriter, r *http.Request) {
		id, secret, basic := r.BasicAuth()
		if !basic {
			id, secret = r.PostFormValue("client_id"), r.PostFormValue("client_secret")
		}
		if id != "tutti" || secret != "k-4711" || r.PostFormValue("grant_type") != "client_credentials" ||
			r.PostFormValue("audience") != "orders" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		fmt.Fprintf(w, `{"access_token":"%v-token"}`, basic)
	})
	w, other := open(t, nil), echoServer(t)
	lines := "url = " + other.URL + "\nauthentication.type = oauth-client-credentials-flow\nauthentication.audience = " +
		"orders\nauthentication.clientId = tutti\nauthentication.clientSecret = {{secrets.KEY}}\n" +
		"authentication.oauthTokenEndpoint = " + tokenServer.URL +
		"\n# resultExpression = ={seen: response.body.headers.Authorization}\n"
	w.runRequest(lines+"authentication.clientAuthentication = basicAuthHeader", nil).IsCompleted().HasVariable("seen",
		"Bearer true-token")
	w.runRequest(lines+"authentication.clientAuthentication = credentialsBody", nil).IsCompleted().HasVariable("seen",
		"Bearer false-token")
	w.runRequest(strings.Replace(lines, "= orders", "= others", 1), nil).HasIncidentAt("request").MessageContains(
		"returned 401")
}
