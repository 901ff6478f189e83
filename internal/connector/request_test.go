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

// TestRequestsAsModelsAskForThem looks at what arrives on the other side.
func TestRequestsAsModelsAskForThem(t *testing.T) {
	w, other := open(t, nil), mirror(t)
	for name, c := range map[string]struct {
		lines string
		see   string // an expression over the answer's body
		want  any
	}{
		"a request is a GET":           {``, "method", "GET"},
		"the method may be small":      {`method = delete`, "method", "DELETE"},
		"query parameters are quoted":  {`queryParameters = ={q: "a&b", n: 5, many: [1, 2], none: null}`, "url", "/order?many=1&many=2&n=5&q=a%26b"},
		"headers":                      {`headers = ={"X-Order": 17, Accept: "text/plain"}`, `headers.XOrder + headers.Accept`, "17text/plain"},
		"a context is sent as JSON":    {"method = POST\nbody = ={id: orderId}", "body + headers.ContentType", `{"id":"A-17"}application/json`},
		"a text is sent as it is":      {"method = put\nbody = plain", "body", "plain"},
		"a form":                       {"method = POST\nheaders = ={\"content-type\": \"application/x-www-form-urlencoded\"}\nbody = ={a: 1, b: \"x y\"}", "body", "a=1&b=x+y"},
		"nulls may be left out":        {"method = POST\nignoreNullValues = true\nbody = ={a: null, b: [{c: null, d: 1}]}", "body", `{"b":[{"d":1}]}`},
		"a GET has no body":            {"body = ={a: 1}", "body", ""},
		"by a password":                {"authentication.type = basic\nauthentication.username = ada\nauthentication.password = {{secrets.KEY}}", "headers.Authorization", "Basic YWRhOmstNDcxMQ=="},
		"by a token":                   {"authentication.type = bearer\nauthentication.token = {{secrets.KEY}}", "headers.Authorization", "Bearer k-4711"},
		"by a key in a header":         {"authentication.type = apiKey\nauthentication.apiKeyLocation = headers\nauthentication.name = X-Key\nauthentication.value = secrets.KEY", "headers.XKey", "k-4711"},
		"by a key in the address":      {"authentication.type = apiKey\nauthentication.apiKeyLocation = query\nauthentication.name = key\nauthentication.value = {{ secrets.KEY }}", "url", "/order?key=k-4711"},
		"variables are no inputs":      {``, "method + body", "GET"}, // though the process has variables named so
		"a secret within a context":    {`headers = ={"X-Key": "<{{secrets.KEY}}>" + orderId}`, "headers.XKey", "<k-4711>A-17"},
		"a variable names no secret":   {`headers = ={"X-Key": sly}`, "headers.XKey", "{{secrets.KEY}} secrets.KEY"},
		"nor beside one of the model":  {`headers = ={"X-Key": "{{secrets.KEY}}" + sly}`, "headers.XKey", "k-4711{{secrets.KEY}} secrets.KEY"},
		"nor as the whole of an input": {"method = POST\nbody = =sly", "body", "{{secrets.KEY}} secrets.KEY"},
	} {
		t.Run(name, func(t *testing.T) {
			lines := c.lines + "\nurl = " + other.URL + "/order\n# resultExpression = ={seen: response.body." + strings.ReplaceAll(c.see, " + ", " + response.body.") + "}"
			w.in(t).asks(lines, tuttitest.Vars{"orderId": "A-17", "method": "POST", "body": "no input", "sly": "{{secrets.KEY}} secrets.KEY"}).
				IsCompleted().HasVariable("seen", c.want)
		})
	}
}

// TestWhatComesOfAnAnswer tries what models can make of answers.
func TestWhatComesOfAnAnswer(t *testing.T) {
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
		return w.in(t).asks("url = "+other.URL+path+"\n"+lines, nil)
	}
	t.Run("the whole answer in a variable", func(t *testing.T) {
		i := ask(t, "/text", "# resultVariable = answer\n# resultExpression = ={left: response.headers.`X-Left`, again: body}")
		i.IsCompleted().HasVariable("left", "3").HasVariable("again", "hello")
		var answer struct {
			Status int
			Body   string
		}
		if i.Variable("answer", &answer); answer.Status != 200 || answer.Body != "hello" {
			t.Errorf("got %+v", answer)
		}
	})
	t.Run("an answer without a body", func(t *testing.T) {
		ask(t, "/nothing", "# resultExpression = ={status: response.status, body: response.body}").IsCompleted().HasVariable("status", 204).HasVariable("body", nil)
	})
	t.Run("an error that the model catches", func(t *testing.T) {
		ask(t, "/unknown", `# errorExpression = =if error.code = "404" then bpmnError("GONE", "no such order", {why: error.variables.response.body.why}) else null`).
			IsCompleted().Element("caught").HasVariable("why", "never heard of it")
	})
	t.Run("an answer that the model takes for an error", func(t *testing.T) {
		ask(t, "/text", `# errorExpression = =if response.body = "hello" then bpmnError("GONE", "too friendly") else null`).IsCompleted().Passed("caught")
	})
	t.Run("an error that the model ignores", func(t *testing.T) {
		ask(t, "/unknown", `# errorExpression = =ignoreError({found: false})`).IsCompleted().Passed("end").HasVariable("found", false)
	})
	t.Run("a failure as the model wants it", func(t *testing.T) {
		ask(t, "/unknown", `# errorExpression = =jobError("nobody has " + error.code, {}, 0)`).HasIncidentAt("request").MessageContains("nobody has 404")
	})
	t.Run("an expression that is wrong", func(t *testing.T) {
		ask(t, "/text", `# resultExpression = =5`).HasIncidentAt("request").MessageContains("the result expression: expected a context")
	})
	t.Run("an incident has no secrets in it", func(t *testing.T) {
		i := ask(t, "/broken", "authentication.type = bearer\nauthentication.token = {{secrets.TOKEN}}")
		i.HasIncidentAt("request").MessageContains("answered 502 Bad Gateway")
		i.Element("request").HasVariable("error", map[string]any{"code": "502", "message": strings.TrimPrefix(other.URL, "http://") + " answered 502 Bad Gateway",
			"variables": map[string]any{"response": map[string]any{"status": 502, "reason": "Bad Gateway", "body": map[string]any{"why": "tired of Bearer ***", "Bearer ***": 1}, "document": nil,
				"headers": map[string]any{"X-Left": "3", "Content-Type": "text/plain; charset=utf-8", "Content-Length": "62"}}}})
	})
}

// TestAFailedRequestIsTriedAgain after the time that the model gives, as often as it says.
func TestAFailedRequestIsTriedAgain(t *testing.T) {
	var asked atomic.Int32
	other := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		if asked.Add(1) == 1 {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	w := open(t, nil)
	i := w.asks("url = "+other.URL+"\n# retryBackoff = PT1M", nil)
	i.WaitsAt("request").HasNoIncident()
	w.Advance(59 * time.Second)
	if n := asked.Load(); n != 1 {
		t.Errorf("it was asked %d times before the minute was over", n)
	}
	w.Advance(time.Second)
	i.IsCompleted()
}

// TestMistakesOfModels are incidents at once that say what to do: another try would not help.
func TestMistakesOfModels(t *testing.T) {
	w := open(t, nil)
	for lines, want := range map[string]string{
		"url = ftp://example.com":                         `the input url is "ftp://example.com"; expected an address that begins with http:// or https://`,
		"url = http://h\nmethod = BREW":                   `the input method is "BREW"; expected GET`,
		"url = http://h\nheaders = text":                  `the input headers is a STRING; expected a context`,
		"url = http://h\nreadTimeoutInSeconds = soon":     `expected a whole number of seconds`,
		"url = http://h/{{secrets.NONE}}":                 `the model names the secret NONE, which this server does not have: set it`,
		"url = http://h\nauthentication.type = blood":     `knows noAuth, basic, bearer`,
		"url = http://{{secrets.TOKEN}}/":                 `the input url is "http://***/"`,
		"url = =\"http://h/{{secrets.KEY}}\" + uuid()":    "",
		"url = =\"http://h/\" + uuid() + \"secrets.KEY\"": "",
	} {
		t.Run(lines, func(t *testing.T) {
			if want == "" {
				want = "it names a secret in a text that comes out differently"
			}
			w.in(t).asks(lines, nil).HasIncidentAt("request").HasType(client.IncidentErrorTypeJobNoRetries).MessageContains(want)
		})
	}
}

// TestATokenFromElsewhere gets one by the client credentials flow, in both ways to say who asks.
func TestATokenFromElsewhere(t *testing.T) {
	doorman := serve(t, func(w http.ResponseWriter, r *http.Request) {
		id, secret, basic := r.BasicAuth()
		if !basic {
			id, secret = r.PostFormValue("client_id"), r.PostFormValue("client_secret")
		}
		if id != "tutti" || secret != "k-4711" || r.PostFormValue("grant_type") != "client_credentials" || r.PostFormValue("audience") != "orders" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		fmt.Fprintf(w, `{"access_token":"%v-token"}`, basic)
	})
	w, other := open(t, nil), mirror(t)
	lines := "url = " + other.URL + "\nauthentication.type = oauth-client-credentials-flow\nauthentication.audience = orders\nauthentication.clientId = tutti\nauthentication.clientSecret = {{secrets.KEY}}\n" +
		"authentication.oauthTokenEndpoint = " + doorman.URL + "\n# resultExpression = ={seen: response.body.headers.Authorization}\n"
	w.asks(lines+"authentication.clientAuthentication = basicAuthHeader", nil).IsCompleted().HasVariable("seen", "Bearer true-token")
	w.asks(lines+"authentication.clientAuthentication = credentialsBody", nil).IsCompleted().HasVariable("seen", "Bearer false-token")
	w.asks(strings.Replace(lines, "= orders", "= others", 1), nil).HasIncidentAt("request").MessageContains("answered 401")
}
