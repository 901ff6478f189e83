package connector_test

import (
	"bytes"
	"crypto/hmac"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"

	"github.com/tutti-io/tutti/internal/connector"
)

// webhookClient sends requests to a fixture's webhooks.
type webhookClient struct {
	t  *testing.T
	at string
}

func (w *fixture) webhookClient(t *testing.T) webhookClient {
	s := httptest.NewServer(w.connectors.Webhooks())
	t.Cleanup(s.Close)
	return webhookClient{t, s.URL + "/inbound/"}
}

// expect sends a request such as "POST order?x=1". The response's status, content type and body must start with want.
func (o webhookClient) expect(what, body, want string, headers ...string) http.Header {
	o.t.Helper()
	method, path, _ := strings.Cut(what, " ")
	r, err := http.NewRequest(method, o.at+path, strings.NewReader(body))
	if err != nil {
		o.t.Fatal(err)
	}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		o.t.Fatal(err)
	}
	defer answer.Body.Close()
	text, _ := io.ReadAll(answer.Body)
	if got := fmt.Sprint(answer.StatusCode, " ", answer.Header.Get("Content-Type"), " ",
		string(text)); !strings.HasPrefix(got, want) {
		o.t.Errorf("%s %s returned\n%s, want\n%s", what, body, got, want)
	}
	return answer.Header
}

// properties converts lines such as `inbound.context = order` to a webhook's extension elements.
func properties(lines string) string {
	out := `<zeebe:property name="inbound.type" value="io.camunda:webhook:1"/>`
	for line := range strings.Lines(lines) {
		if name, value, ok := strings.Cut(strings.TrimSpace(line), " = "); ok {
			var quoted strings.Builder
			_ = xml.EscapeText(&quoted, []byte(value))
			out += fmt.Sprintf(`<zeebe:property name=%q value="%s"/>`, name, quoted.String())
		}
	}
	return `<extensionElements><zeebe:properties>` + out + `</zeebe:properties></extensionElements>`
}

// deployWebhook deploys a process that consists of one webhook start event.
func (w *fixture) deployWebhook(process, lines string) {
	w.DeployText(process+".bpmn",
		`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="n">
<process id="`+process+`" isExecutable="true"><startEvent id="start">`+properties(lines)+
			`</startEvent></process></definitions>`)
}

func TestWebhookStartsProcess(t *testing.T) {
	w := open(t, nil)
	o := w.webhookClient(t)
	o.expect("POST order", "", "404 application/problem+json")
	w.deployWebhook("order", `inbound.context = order
inbound.method = post
resultVariable = all
resultExpression = ={id: request.body.id, page: request.params.page, kind: request.headers.kind}
inbound.responseExpression = ={statusCode: 201, headers: {"X-Request-Id": "yes", "Set-Cookie": "a=b"}, `+
		`body: {id: request.body.id, started: correlation.processInstanceKey != null}}`)
	header := o.expect("POST order?page=2", `{"id":5}`, `201 application/json {"id":5,"started":true}`, "Kind", "big")
	if header.Get("X-Request-Id") != "yes" || header.Get("Set-Cookie") != "" ||
		!strings.Contains(header.Get("Content-Security-Policy"), "sandbox") {
		t.Errorf("the response has the headers %v", header)
	}
	w.Instances("order")[0].IsCompleted().HasVariable("id", 5).HasVariable("page", "2").HasVariable("kind", "big")
	o.expect("GET order", "", "405 application/problem+json")

	w.deployWebhook("order", "inbound.context = orders")
	o.expect("POST order", "", "404")
	o.expect("PUT orders", "", "200  ")
	w.deployWebhook("form", "inbound.context = form\ninbound.responseBodyExpression = =request.body.name")
	for _, body := range []string{"name=Ada&x=y", `{"name":"Ada"}`} { // curl sends both as a form
		o.expect("POST form", body, "200 text/plain; charset=utf-8 Ada", "Content-Type", "application/x-www-form-urlencoded")
	}
	if n := len(w.Instances("order")); n != 2 {
		t.Errorf("there are %d instances, want 2", n)
	}
}

func TestWebhookPublishesMessage(t *testing.T) {
	w := open(t, nil)
	o := w.webhookClient(t)
	w.DeployText("pay.bpmn",
		`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="n">
<message id="paid" name="paid"><extensionElements><zeebe:subscription correlationKey="=order"/></extensionElements></message><message id="ordered" name="=&quot;order&quot; + &quot;ed&quot;"/>
<process id="pay" isExecutable="true"><startEvent id="start">`+
			properties("inbound.context = order\nresultExpression = ={order: request.body.order}")+
			`<messageEventDefinition messageRef="ordered"/></startEvent>
<sequenceFlow id="a" sourceRef="start" targetRef="wait"/><intermediateCatchEvent id="wait">`+
			properties(`inbound.context = paid
correlationKeyExpression = =request.body.order
messageIdExpression = =request.body.id
activationCondition = =request.body.state = "paid"
resultVariable = payment`)+`<messageEventDefinition messageRef="paid"/></intermediateCatchEvent>
<sequenceFlow id="b" sourceRef="wait" targetRef="end"/><endEvent id="end"/></process></definitions>`)
	o.expect("POST order", `{"order":"A-17"}`, "200")
	i := w.Instances("pay")[0].WaitsAt("wait").HasVariable("order", "A-17")
	o.expect("POST paid", `{"order":"A-17","state":"open"}`, `422 application/problem+json {"type":"about:blank",`+
		`"title":"UNPROCESSABLE_CONTENT","status":422,"detail":"no activation condition matches`)
	o.expect("POST paid", `{"state":"paid"}`, `422 application/problem+json {"type":"about:blank",`+
		`"title":"UNPROCESSABLE_CONTENT","status":422,"detail":"the request has no correlation key`)
	i.WaitsAt("wait")
	for range 2 {
		o.expect("POST paid", `{"order":"A-17","state":"paid","id":"1"}`, "200")
	}
	i.IsCompleted()
}

// Each method is tried with valid and invalid credentials. Credentials must not appear in variables.
func TestWebhookAuthentication(t *testing.T) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	provider := serve(t, func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode(jose.JSONWebKeySet{Keys: []jose.JSONWebKey{{Key: key.Public(), KeyID: "1"}}})
	})
	tokenWith := func(claims, roles string, life time.Duration) string {
		signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.RS256, Key: jose.JSONWebKey{Key: key, KeyID: "1"}}, nil)
		if err != nil {
			t.Fatal(err)
		}
		signed, err := signer.Sign(fmt.Appendf(nil, `{%s,"sub":"shop","exp":%d,"roles":[%q]}`,
			claims, time.Now().Add(life).Unix(), roles))
		if err != nil {
			t.Fatal(err)
		}
		text, err := signed.CompactSerialize()
		if err != nil {
			t.Fatal(err)
		}
		return "Bearer " + text
	}
	token := func(roles string, life time.Duration) string { return tokenWith(`"iss":"x","aud":"a"`, roles, life) }
	from := func(claims string) string { return tokenWith(claims, "", time.Hour) }
	sign := func(secret, text string) string {
		mac := hmac.New(sha256.New, []byte(secret))
		mac.Write([]byte(text))
		return hex.EncodeToString(mac.Sum(nil))
	}
	w := open(t, func(o *connector.Options) { o.OwnIssuer = "x" }) // a webhook can still verify such tokens
	o := w.webhookClient(t)
	signed := "inbound.shouldValidateHmac = enabled\ninbound.hmacSecret = {{secrets.KEY}}\ninbound.hmacHeader = " +
		"X-Signature\ninbound.hmacAlgorithm = sha_256\n"
	for name, c := range map[string]struct {
		lines         string
		header        string
		right, wrongs []string
	}{
		"password": {"inbound.auth.type = BASIC\ninbound.auth.username = ada\ninbound.auth.password = {{secrets.KEY}}",
			"Authorization",
			[]string{"Basic YWRhOmstNDcxMQ=="}, []string{"", "Basic YWRhOg==", "Basic OmstNDcxMQ==",
				"Basic YWRhOnt7c2VjcmV0cy5LRVl9fQ=="}},
		"key": {"inbound.auth.type = APIKEY\ninbound.auth.apiKey = {{secrets.KEY}}\ninbound.auth.apiKeyLocator = " +
			"=split(request.headers.authorization, \" \")[2]", "Authorization",
			[]string{"Key k-4711"}, []string{"", "Key", "Key k-4712", "Key {{secrets.KEY}}"}},
		"key in the body": {"inbound.auth.type = APIKEY\ninbound.auth.apiKey = " +
			"{{secrets.KEY}}\ninbound.auth.apiKeyLocator = =request.body.key", "",
			[]string{`{"key":"k-4711","note":"my k-4711"}`}, []string{"{}", `{"key":"{{secrets.KEY}}"}`}},
		"signature": {signed, "X-Signature", []string{sign("k-4711", "{}"), "sha256=" + sign("k-4711", "{}")},
			[]string{"", "00", sign("", "{}"), sign("k-4711", "")}},
		"url signature": {signed + `inbound.hmacScopes = =["url", "parameters"]`, "X-Signature",
			[]string{sign("k-4711", o.at+"url%20signature?a=1")}, []string{sign("k-4711", "{}")}},
		"upper-case scopes": {signed + `inbound.hmacScopes = =["URL", "PARAMETERS", "BODY"]`, "X-Signature",
			[]string{sign("k-4711", o.at+"upper-case%20scopes?a=1{}")},
			[]string{sign("k-4711", "{}"), sign("k-4711", o.at+"upper-case%20scopes{}")}},
		"defaults of templates": {signed + "inbound.hmacTolerance = PT5M\ninbound.authorizationType = none", "X-Signature",
			[]string{sign("k-4711", "{}")}, []string{""}},
		"issuer and audience": {"inbound.auth.type = JWT\ninbound.auth.jwt.jwkUrl = " + provider.URL +
			"\ninbound.auth.jwt.issuer = x\ninbound.auth.jwt.audience = orders", "Authorization",
			[]string{from(`"iss":"x","aud":"orders"`), from(`"iss":"x","aud":["other","orders"]`)},
			[]string{from(`"iss":"y","aud":"orders"`), from(`"iss":"x","aud":"other"`), from(`"iss":"x"`)}},
		"token": {"inbound.auth.type = JWT\ninbound.auth.jwt.jwkUrl = " + provider.URL +
			"\ninbound.auth.jwt.issuer = x\ninbound.auth.jwt.audience = a" +
			"\ninbound.auth.jwt.permissionsExpression = =roles\ninbound.auth.jwt.requiredPermissions = =[\"sell\"]",
			"Authorization",
			[]string{token("sell", time.Hour)}, []string{"", "Bearer x", token("buy", time.Hour), token("sell", -time.Hour),
				token("sell", time.Hour)[:300]}},
	} {
		t.Run(name, func(t *testing.T) {
			w, o, process := w.in(t), webhookClient{t, o.at}, strings.ReplaceAll(name, " ", "-")
			w.deployWebhook(process, c.lines+"\ninbound.context = "+name+"\nresultVariable = all")
			what := "POST " + strings.ReplaceAll(name, " ", "%20") + "?a=1"
			send := func(proof, want string) {
				if c.header == "" {
					o.expect(what, proof, want)
					return
				}
				o.expect(what, "{}", want, c.header, proof)
			}
			for _, wrong := range c.wrongs {
				send(wrong, "401 application/problem+json")
			}
			for _, right := range c.right {
				send(right, "200")
			}
			all := w.Instances(process)
			if len(all) != len(c.right) {
				t.Fatalf("%d instances were started, want %d", len(all), len(c.right))
			}
			var seen json.RawMessage
			if all[0].Variable("all", &seen); c.header != "X-Signature" && (!strings.Contains(string(seen), "***") ||
				strings.Contains(string(seen), strings.Fields(c.right[0])[1]) || strings.Contains(string(seen), "k-4711")) {
				t.Errorf("a variable contains the credentials: %s", seen)
			}
		})
	}
	t.Run("a condition that compares a secret", func(t *testing.T) {
		w, o := w.in(t), webhookClient{t, o.at}
		w.deployWebhook("compared",
			"inbound.context = compared\nactivationCondition = =request.params.token = \"{{secrets.QUOTED}}\"\n"+
				"inbound.verificationExpression = =if request.params.token = \"{{secrets.QUOTED}}\" and request.params.challenge "+
				"!= null then {body: request.params.challenge} else null")
		o.expect("GET compared?token=%22%5C&challenge=42", "", "200 text/plain; charset=utf-8 42")
		o.expect("GET compared?token=x&challenge=42", "", "422")
		o.expect("POST compared?token=%22%5C", "", "200")
		w.deployWebhook("bare", "inbound.context = bare\nactivationCondition = =request.params.token = secrets.KEY")
		o.expect("POST bare", "", `422 application/problem+json {"type":"about:blank","title":"UNPROCESSABLE_CONTENT",`+
			`"status":422,"detail":"the property activationCondition of the webhook start of process bare: expected an `+
			`expression with its secrets between quotes`)
	})
	t.Run("empty password in the model", func(t *testing.T) {
		w.in(t).deployWebhook("no-password",
			"inbound.context = empty\ninbound.auth.type = BASIC\ninbound.auth.username = ada")
		webhookClient{t, o.at}.expect("POST empty", "", "500", "Authorization", "Basic YWRhOg==")
	})
}

func TestHostileRequests(t *testing.T) {
	w := open(t, nil)
	o := w.webhookClient(t)
	w.deployWebhook("first", "inbound.context = taken\nresultExpression = ={body: request.body, text: "+
		"\"{{secrets.KEY}}\"}\ninbound.responseBodyExpression = =request.body")
	o.expect("POST taken", strings.Repeat("x", 100_000), "413")
	o.expect("POST taken", "{{secrets.KEY}}", "200 text/plain; charset=utf-8 {{secrets.KEY}}")
	// result expressions do not resolve secrets
	w.Instances("first")[0].HasVariable("body", "{{secrets.KEY}}").HasVariable("text", "{{secrets.KEY}}")
	o.expect("POST taken", strings.Repeat("[", 10_000), "200 text/plain")
	o.expect("POST taken", "<script>alert(1)</script>", "200 text/plain")

	before := len(w.Instances("first"))
	o.expect("HEAD taken", "", "405")
	o.expect("OPTIONS taken", "", "405")
	o.expect("GET taken", "", "403", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", "image") // an image on another site
	if n := len(w.Instances("first")); n != before {
		t.Errorf("%d instances were started by rejected requests", n-before)
	}
	// a clicked link
	o.expect("GET taken", "", "200", "Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", "document", "Sec-Fetch-User", "?1")

	w.deployWebhook("third", "inbound.context = ask\ninbound.verificationExpression = =if request.body.challenge != "+
		"null then {body: request.body.challenge} else null\nresultExpression = =5")
	o.expect("POST ask", `{"challenge":"42"}`, "200 text/plain; charset=utf-8 42")
	o.expect("POST ask", `{}`, `422 application/problem+json {"type":"about:blank","title":"UNPROCESSABLE_CONTENT",`+
		`"status":422,"detail":"the result expression of the webhook start of process third: expected a context`)
	if n := len(w.Instances("third")); n != 0 {
		t.Errorf("%d instances were started", n)
	}
}

func TestSignatureOfGetRequestCoversNoBody(t *testing.T) {
	w := open(t, nil)
	o := w.webhookClient(t)
	w.deployWebhook("order", "inbound.context = order\ninbound.shouldValidateHmac = enabled\ninbound.hmacSecret = s\n"+
		"inbound.hmacHeader = X-Signature\ninbound.hmacAlgorithm = sha_256\ninbound.hmacScopes = =[\"URL\", \"BODY\"]")
	mac := hmac.New(sha256.New, []byte("s"))
	mac.Write([]byte(o.at + "order?a=1"))
	signature := hex.EncodeToString(mac.Sum(nil))
	o.expect("GET order?a=1", `{"forged":true}`, "401", "X-Signature", signature)
	o.expect("POST order?a=2", "?a=1", "401", "X-Signature", signature)
	o.expect("GET order?a=1", "", "200", "X-Signature", signature)
}

func TestWebhookWithUnsupportedSettingTriggersNothing(t *testing.T) {
	const jwt = "inbound.auth.type = JWT\ninbound.auth.jwt.jwkUrl = https://login.test/keys\n"
	var log bytes.Buffer
	w := open(t, func(o *connector.Options) { o.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
	for name, lines := range map[string]string{
		"inbound.authorizationType":  "inbound.authorizationType = jwt",
		"inbound.shouldValidateHmac": "inbound.shouldValidateHmac = true",
		"synchronousResponse":        "synchronousResponse = true\ninbound.verificationExpression = ={body: 1}",
		"inbound.auth.jwt.issuer":    jwt + "inbound.auth.jwt.audience = orders",
		"inbound.auth.jwt.audience":  jwt + "inbound.auth.jwt.issuer = x",
		"inbound.hmacScopes": "inbound.shouldValidateHmac = enabled\ninbound.hmacSecret = s\ninbound.hmacHeader = X\n" +
			"inbound.hmacAlgorithm = sha_256\ninbound.hmacScopes = =[\"HEADERS\"]",
	} {
		w.deployWebhook("order", "inbound.context = order\n"+lines)
		response := httptest.NewRecorder()
		w.connectors.Webhooks().ServeHTTP(response, httptest.NewRequest("POST", "/inbound/order", nil))
		if response.Code != 500 || !strings.Contains(log.String(), name) || len(w.Instances("order")) > 0 {
			t.Errorf("%s: got the status %d and the log %s", name, response.Code, &log)
		}
	}
}
