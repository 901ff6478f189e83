package connector_test

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/connector"
)

func TestWebhookExpressionsNeverSeeUserCredentials(t *testing.T) {
	const issuer = "https://login.test"
	tokenOf := func(issuer string) string {
		return "e30." + base64.RawURLEncoding.EncodeToString([]byte(`{"iss":"`+issuer+`"}`)) + ".c2ln"
	}
	w := open(t, func(o *connector.Options) { o.OwnIssuer = issuer })
	o := w.webhookClient(t)
	// The verification expression runs first, before any authentication or redaction.
	w.deployWebhook("p", "inbound.context = p\n"+
		`inbound.verificationExpression = ={body: {seen: get value(request.headers, request.params.name)}}`)
	for _, c := range []struct{ name, value, want string }{
		{"cookie", "theme=dark; tutti-session=abc", `null`},
		{"proxy-authorization", "Basic YWRhOnB3", `null`},
		{"authorization", "Basic YWRhOnB3", `"Basic ***"`},
		{"authorization", "bASIC  YWRhOnB3", `"bASIC ***"`},
		{"authorization", "Bearer " + tokenOf(issuer), `"Bearer ***"`},
		{"x-forwarded-access-token", tokenOf(issuer), `"***"`},
		{"authorization", "Bearer " + tokenOf("https://shop.test"), `"Bearer ` + tokenOf("https://shop.test") + `"`},
		{"authorization", "Bearer tutti_abcdefghijklmnop_ABCDEFGHIJKLMNOPQRSTUVWXYZ", `"Bearer ***"`},
		{"authorization", "Bearer key", `"Bearer key"`},
	} {
		o.expect("GET p?name="+c.name, "", `200 application/json {"seen":`+c.want+`}`, c.name, c.value)
	}
}

func TestAPIKeyLocatorSeesOnlyItsOwnBasicCredentials(t *testing.T) {
	w := open(t, nil)
	o := w.webhookClient(t)
	deploy := func(key, locator string) {
		w.deployWebhook("p", "inbound.context = p\ninbound.auth.type = APIKEY\ninbound.auth.apiKey = "+key+
			"\ninbound.auth.apiKeyLocator = "+locator+
			"\ninbound.responseExpression = ={body: {isMasked: ends with(request.headers.authorization, \"***\")}}")
	}
	for key, locator := range map[string]string{
		"Basic {{secrets.KEY}}": "=request.headers.authorization",
		"{{secrets.KEY}}":       `=split(request.headers.authorization, " ")[2]`,
	} {
		deploy(key, locator)
		o.expect("POST p", "", `200 application/json {"isMasked":true}`, "Authorization", "Basic k-4711")
		o.expect("POST p", "", "401", "Authorization", "Basic k-4712")
	}
	deploy("yes", `=if starts with(request.headers.authorization, "Basic YW") then "yes" else "no"`)
	o.expect("POST p", "", "401", "Authorization", "Basic YWRhOnB3")
}

func TestWebhookResponseHasOnlyAllowedHeaders(t *testing.T) {
	w := open(t, func(o *connector.Options) { o.ResponseHeaders = []string{"x-shop", "Content-Security-Policy"} })
	o := w.webhookClient(t)
	w.deployWebhook("p", "inbound.context = p\ninbound.verificationExpression = ={headers: request.body, body: \"x\"}")
	for name, isSent := range map[string]bool{
		"Location": true, "etag": true, "X-Shop": true,
		"Alt-Svc": false, "NEL": false, "X-Accel-Redirect": false, "X-Sendfile": false, "Set-Cookie": false,
		"Refresh": false, "WWW-Authenticate": false, "Access-Control-Allow-Origin": false,
		"Content-Security-Policy": false, "X-Content-Type-Options": false,
	} {
		if got := o.expect("POST p", `{"`+name+`": "v"}`, "200").Get(name); (got == "v") != isSent {
			t.Errorf("the header %s is %q", name, got)
		}
	}
	const plain = "text/plain; charset=utf-8"
	for given, want := range map[string]string{
		"Text/XML;charset=utf-8": "text/xml; charset=utf-8", "text/html": "text/html",
		"text/javascript": plain, "application/ecmascript": plain, "text/css": plain, "": plain,
		"text/plain, text/javascript": plain, `text/html; a=\",text/javascript\"`: plain,
	} {
		o.expect("POST p", `{"content-type": "`+given+`"}`, "200 "+want+" x")
	}
}

func TestPagesCannotLoadWebhooksAsResources(t *testing.T) {
	w := open(t, nil)
	o := w.webhookClient(t)
	w.deployWebhook("p", "inbound.context = p")
	for use, want := range map[string]string{
		"script": "403", "serviceworker": "403", "worker": "403", "style": "403", "image": "403", "iframe": "403",
		"object": "403", "document": "200", "empty": "200",
	} {
		header := o.expect("GET p", "", want, "Sec-Fetch-Site", "same-origin", "Sec-Fetch-Dest", use)
		if !strings.HasPrefix(header.Get("Content-Security-Policy"), "sandbox;") ||
			header.Get("X-Content-Type-Options") != "nosniff" {
			t.Errorf("%s: the response has the headers %v", use, header)
		}
	}
	if n := len(w.Instances("p")); n != 2 {
		t.Errorf("%d instances were started, want 2", n)
	}
}
