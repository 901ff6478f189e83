package rest

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestProtectChecksOriginAndHost(t *testing.T) {
	const here = "127.0.0.1:8080"
	server := Protect([]string{"tutti.bank.com", "Node7.bank.com"}, New(Options{Handlers: stubHandlers()}))
	for _, c := range []struct {
		name, method, host, origin, site string
		passes                           bool
	}{
		{"API client", "POST", here, "", "", true},
		{"API client, by a name", "POST", "localhost:8080", "", "", true},
		{"API client with HTTP/1.0", "POST", "", "", "", true},
		{"same origin", "POST", here, "http://" + here, "same-origin", true},
		{"same origin in an old browser", "POST", here, "http://" + here, "", true},
		{"typed URL", "GET", here, "", "none", true},
		{"a link on another origin", "GET", here, "", "cross-site", true},

		{"another origin", "POST", here, "http://evil.com", "cross-site", false},
		{"another origin in an old browser", "POST", here, "http://evil.com", "", false},
		{"a page without an origin", "POST", here, "null", "", false},
		{"another port of this machine", "POST", here, "http://localhost:3000", "same-site", false},

		{"foreign host (DNS rebinding)", "GET", "evil.com:8080", "", "", false},
		{"foreign host, from its own page", "POST", "evil.com:8080", "http://evil.com:8080", "same-origin", false},
		{"foreign host containing an allowed name", "GET", "tutti.bank.com.evil.com", "", "", false},
		{"foreign host with a trailing dot", "GET", "evil.com.:8080", "", "", false},

		{"IPv6", "GET", "[::1]:8080", "", "", true},
		{"IPv6 without a port", "GET", "[fd00::7]", "", "", true},
		{"a container's address", "GET", "10.1.2.3:8080", "", "", true},
		{"a service of a compose file", "POST", "tutti:8080", "", "", true},
		{"a service of Kubernetes", "POST", "tutti.flows.svc.cluster.local:8080", "", "", true},
		{"a service of Kubernetes in short", "POST", "tutti.flows.svc:8080", "", "", true},
		{"Docker host", "POST", "host.docker.internal:8080", "", "", true},
		{"configured host", "POST", "Tutti.bank.com", "https://tutti.bank.com", "same-origin", true},
		{"configured host in capitals", "POST", "node7.bank.com.:80", "", "", true},
		{"a proxy that changes the name, over HTTPS", "POST", here, "https://tutti.bank.com", "same-origin", true},
		{"a proxy that changes the name, over HTTP", "POST", here, "http://tutti.bank.com", "", true},
		{"another origin through that proxy", "POST", here, "http://evil.com", "", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			path, done := "/v2/jobs/9/completion", http.StatusNoContent
			if c.method == "GET" {
				path, done = "/v2/process-definitions/1/xml", http.StatusOK
			}
			r := httptest.NewRequest(c.method, path, nil)
			r.Host = c.host
			for name, value := range map[string]string{"Origin": c.origin, "Sec-Fetch-Site": c.site} {
				if value != "" {
					r.Header.Set(name, value)
				}
			}
			w := httptest.NewRecorder()
			server.ServeHTTP(w, r)
			if c.passes {
				if w.Code != done {
					t.Errorf("%d %s", w.Code, w.Body)
				}
				return
			}
			checkProblem(t, w, r, "FORBIDDEN|")
			if w.Code != http.StatusForbidden {
				t.Errorf("status %d", w.Code)
			}
		})
	}
}

func TestAnyHostAllowsEveryName(t *testing.T) {
	w := httptest.NewRecorder()
	r := httptest.NewRequest("GET", "/v2/process-definitions/1/xml", nil)
	r.Host = "flows.bank.com"
	server := New(Options{Handlers: stubHandlers()})
	if Protect(nil, server).ServeHTTP(w, r); w.Code != http.StatusForbidden ||
		!strings.Contains(w.Body.String(), "tutti.allowed-hosts") {
		t.Errorf("the error does not name the setting: %d %s", w.Code, w.Body)
	}
	w = httptest.NewRecorder()
	if Protect([]string{AnyHost}, server).ServeHTTP(w, r); w.Code != http.StatusOK {
		t.Errorf("%d %s", w.Code, w.Body)
	}
}
