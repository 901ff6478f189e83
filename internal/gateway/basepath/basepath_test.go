package basepath

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
)

func TestHandler(t *testing.T) {
	proxies := []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")}
	echo := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, "[%s] %s", Of(r), r.URL.EscapedPath())
	})
	handler := Handler("/tutti", proxies, Handler("", proxies, echo))
	for _, c := range []struct{ from, header, path, want string }{
		{"192.0.2.1", "", "/tutti/v2/groups/a%2Fb", "200 [/tutti] /v2/groups/a%2Fb"},
		{"192.0.2.1", "", "/v2/topology", "200 [] /v2/topology"},
		{"192.0.2.1", "", "/tutti/v1/api-tokens", "200 [] /tutti/v1/api-tokens"},
		{"192.0.2.1", "", "/tutti/tutti/v1/api-tokens", "200 [/tutti] /tutti/v1/api-tokens"},
		{"10.0.0.2", "/tutti", "/tutti/v1/api-tokens", "200 [/tutti] /tutti/v1/api-tokens"},
		{"192.0.2.1", "", "/tuttifrutti", "200 [] /tuttifrutti"},
		{"192.0.2.1", "", "/tutti", `302 <a href="/tutti/">`},
		{"192.0.2.1", "/forged", "/", "200 [] /"},
		{"127.0.0.1", "/team/", "/", "200 [/team] /"},
		{"10.0.0.2", "/team", "/tutti/tasks", "200 [/team/tutti] /tasks"},
		{"10.0.0.2", "/tutti", "/tutti/tasks", "200 [/tutti] /tasks"},
		{"10.0.0.2", "//evil.com", "/", "400 invalid header"},
		{"10.0.0.2", `/a"><script>`, "/", "400 invalid header"},
		{"10.0.0.2", "/a/..", "/", "400 invalid header"},
	} {
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", c.path, nil)
		r.RemoteAddr = c.from + ":1"
		r.Header.Set(Header, c.header)
		handler.ServeHTTP(w, r)
		if got := fmt.Sprint(w.Code, " ", w.Body); !strings.HasPrefix(got, c.want) {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestRedirectToCleanPathKeepsPrefix(t *testing.T) {
	mux := http.NewServeMux()
	mux.Handle("/", http.NotFoundHandler())
	for path, want := range map[string]string{
		"/tutti//v2/topology?a=1": "/tutti/v2/topology?a=1",
		"/tutti/../other":         "/tutti/other",
		"/v2//topology":           "/v2/topology",
	} {
		w := httptest.NewRecorder()
		Handler("/tutti", nil, Handler("/tutti", nil, mux)).ServeHTTP(w, httptest.NewRequest("POST", path, nil))
		if got := w.Header().Get("Location"); got != want {
			t.Errorf("%s redirects to %q, want %q", path, got, want)
		}
	}
}
