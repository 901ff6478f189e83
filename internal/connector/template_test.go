package connector_test

import (
	"crypto/tls"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/tutti-io/tutti/tuttitest"
)

// setCredential creates a global cluster variable of the kind SECRET_REFERENCE or JSON.
func (w *fixture) setCredential(t *testing.T, name, kind, authentication string) {
	t.Helper()
	r := httptest.NewRequest("POST", "http://localhost/v2/cluster-variables/global", strings.NewReader(
		fmt.Sprintf(`{"name": %q, "kind": %q, "value": {"authentication": %s}}`, name, kind, authentication)))
	r.Header.Set("Content-Type", "application/json")
	response := httptest.NewRecorder()
	if w.Handler().ServeHTTP(response, r); response.Code != http.StatusOK {
		t.Fatal(response.Body)
	}
}

func TestStoredCredentialsAndRefreshTokens(t *testing.T) {
	w, api := open(t, nil), echoServer(t)
	issuer := serve(t, func(w http.ResponseWriter, r *http.Request) {
		form, _ := io.ReadAll(r.Body)
		fmt.Fprintf(w, `{"access_token": %q}`, form)
	})
	w.setCredential(t, "BEARER", "SECRET_REFERENCE", `{"type": "bearer", "token": "camunda.secrets.KEY"}`)
	w.setCredential(t, "REFRESH", "SECRET_REFERENCE", `{"type": "oauth-refresh-token", "oauthRefreshToken":
		{"oauthTokenEndpoint": "`+issuer.URL+`", "clientId": "app", "refreshToken": "camunda.secrets.KEY"}}`)
	w.setCredential(t, "PLAIN", "JSON", `{"type": "bearer", "token": "camunda.secrets.KEY"}`)
	send := func(lines string) *tuttitest.Instance {
		return w.runRequest(lines+"\nurl = "+api.URL+"\n# resultExpression = ={seen: body.headers.Authorization}", nil)
	}
	const stored = "authentication.type = noAuth\nauthenticationConfiguration = =camunda.vars.env."
	for lines, want := range map[string]string{
		stored + "BEARER":  "k-4711",
		stored + "REFRESH": "client_id=app&grant_type=refresh_token&refresh_token=k-4711",
		`authentication = ={type: "oauth-refresh-token", oauthTokenEndpoint: "` + issuer.URL + `", clientId: "app", ` +
			`clientSecret: "s", refreshToken: "{{secrets.KEY}}", scopes: "a b"}`: "client_id=app&client_secret=s&" +
			"grant_type=refresh_token&refresh_token=k-4711&scope=a+b",
	} {
		send(lines).IsCompleted().HasVariable("seen", "Bearer "+want)
	}
	send(stored + "PLAIN").HasIncidentAt("request").MessageContains("unresolved secret reference")
	send(stored + "MISSING").HasIncidentAt("request").MessageContains("authenticationConfiguration")
}

func TestRedirectsAndBodyFormats(t *testing.T) {
	w := open(t, nil)
	api := serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/old":
			http.Redirect(w, r, "/json", http.StatusFound)
		case "/json":
			fmt.Fprint(w, `{"id":  7}`)
		case "/latin":
			fmt.Fprint(w, "gr\xf6\xdfe")
		case "/empty":
		default:
			fmt.Fprint(w, r.Host, r.RequestURI)
		}
	})
	const choice, id = "documentReturnFormat.choice = ", "[status, body.id]"
	for _, c := range []struct {
		path, lines, see string
		want             any
	}{
		{"/old", "followRedirects = =true", id, []int{200, 7}},
		{"/old", "followRedirects = =false\n" + choice + "JSON", "[status, headers.Location]", []any{302, "/json"}},
		{"/old", "", "status", 302},
		{"/json", choice + "JSON", id, []int{200, 7}},
		{"/empty", choice + "JSON", "[body]", []any{nil}},
		{"/json", choice + "TEXT", "body", `{"id":  7}`},
		{"/json", choice + "DOCUMENT", "[body, document.metadata.size]", []any{nil, 10}},
		{"/latin", choice + "TEXT\ndocumentReturnFormat.encoding = ISO-8859-1", "body", "größe"},
		{"/a%2Fb ä?q=%26 ö", "skipEncoding = true\nheaders = ={Host: \"shop.test\"}", "body", "shop.test/a%2Fb%20%C3%A4?q=%26%20%C3%B6"},
	} {
		t.Run(c.path+" "+c.lines, func(t *testing.T) {
			w.in(t).runRequest("url = "+api.URL+c.path+"\n"+c.lines+"\n# resultExpression = ={seen: "+c.see+"}", nil).
				IsCompleted().HasVariable("seen", c.want)
		})
	}
	w.runRequest("url = "+api.URL+"/latin\n"+choice+"JSON", nil).HasIncidentAt("request").MessageContains("choose TEXT")
}

func TestClientCertificate(t *testing.T) {
	api := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/away" {
			http.Redirect(w, r, "https://other.test/", http.StatusFound)
			return
		}
		fmt.Fprint(w, len(r.TLS.PeerCertificates))
	}))
	api.TLS, api.Config.ErrorLog = &tls.Config{ClientAuth: tls.RequestClientCert}, log.New(io.Discard, "", 0)
	api.StartTLS()
	defer api.Close()
	vars := tuttitest.Vars{"ca": string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: api.Certificate().Raw}))}
	for name, file := range map[string]string{"cert": "cert", "plain": "plain", "encrypted": "pkcs8-aes256"} {
		text, err := os.ReadFile("../../client/testdata/keys/" + file + ".pem")
		if err != nil {
			t.Fatal(err)
		}
		vars[name] = string(text)
	}
	w := open(t, nil)
	send := func(path, clientTLS string) *tuttitest.Instance {
		return w.runRequest("url = "+api.URL+path+"\nfollowRedirects = =true\nclientTls = ={"+clientTLS+
			"}\n# resultExpression = ={certificates: body}", vars)
	}
	const own = "trustedCertificate: ca, clientCertificate: cert, clientPrivateKey: "
	send("", own+"plain").IsCompleted().HasVariable("certificates", 1)
	send("", own+`encrypted, privateKeyPassword: "secret"`).IsCompleted().HasVariable("certificates", 1)
	send("", "trustedCertificate: ca").IsCompleted().HasVariable("certificates", 0)
	send("", "").HasIncidentAt("request").MessageContains("certificate signed by unknown authority")
	send("", own+`encrypted, privateKeyPassword: "wrong"`).HasIncidentAt("request").MessageContains("the input clientTls")
	send("/away", own+"plain").HasIncidentAt("request").MessageContains("would receive the certificate")
	w.runRequest("url = http://127.0.0.1:1\nclientTls.trustedCertificate = =ca", vars).
		HasIncidentAt("request").MessageContains("clientTls needs a url that begins with https://")
	w.runRequest("url = https://169.254.169.254\nclientTls.trustedCertificate = =ca", vars).
		HasIncidentAt("request").MessageContains("connectors may not connect")
}

func TestHeadersStayDroppedWhenARedirectReturns(t *testing.T) {
	other := serve(t, func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "http://"+r.URL.RawQuery+"/admin", http.StatusFound)
	})
	api := serve(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/admin" {
			http.Redirect(w, r, other.URL+"?"+r.Host, http.StatusFound)
		} else if r.Header.Get("X-Key") == "" {
			w.WriteHeader(http.StatusAccepted)
		}
	})
	open(t, nil).runRequest("url = "+api.URL+"\nfollowRedirects = =true\nheaders = ={\"X-Key\": \"k\"}\n"+
		"# resultExpression = ={status: response.status}", nil).IsCompleted().HasVariable("status", http.StatusAccepted)
}

func TestUnsupportedValuesRaiseIncidents(t *testing.T) {
	var requests atomic.Int32
	w, api := open(t, nil), serve(t, func(http.ResponseWriter, *http.Request) { requests.Add(1) })
	const oauth = `authentication = ={oauthTokenEndpoint: "http://127.0.0.1:1", type: `
	for lines, want := range map[string]string{
		"followRedirects = yes":                                                   "followRedirects",
		"followRedirects = {{secrets.MIXED}}":                                     `followRedirects is "***"`,
		"method = {{secrets.MIXED}}":                                              `method is "***"`,
		"storeResponse = 1":                                                       "storeResponse",
		"storeResponse = true\ndocumentReturnFormat.choice = TEXT":                "contradicts",
		"documentReturnFormat.choice = XML":                                       "documentReturnFormat.choice",
		"documentReturnFormat.encoding = Klingon":                                 "documentReturnFormat.encoding",
		"documentReturnFormat = TEXT":                                             "documentReturnFormat",
		"writeTimeoutInSeconds = soon":                                            "writeTimeoutInSeconds",
		"authentication.token = t":                                                "authentication.type",
		"# retryBackoff = 30s":                                                    "retryBackoff",
		oauth + `"oauth-refresh-token"}`:                                          "authentication.refreshToken",
		oauth + `"oauth-client-credentials-flow", clientAuthentication: "jwt"}`:   "authentication.clientAuthentication",
		`authentication = ={type: "apiKey", name: "k", apiKeyLocation: "cookie"}`: "authentication.apiKeyLocation",
		"method = POST\nbody = ={a: {\"camunda.document.type\": \"external\"}}":   "camunda.document.type",
	} {
		w.runRequest("url = "+api.URL+"\n"+lines, nil).HasIncidentAt("request").MessageContains(want)
	}
	if n := requests.Load(); n > 0 {
		t.Errorf("%d requests were sent", n)
	}
}
