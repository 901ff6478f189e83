package connector_test

import (
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/connector"
)

// Each misbehaving server must cause an incident that describes the problem.
func TestHostileServers(t *testing.T) {
	other := echoServer(t)
	elsewhere := strings.Replace(other.URL, "127.0.0.1", "localhost", 1)
	bad := serve(t, func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/endless":
			for piece := make([]byte, 32<<10); r.Context().Err() == nil; {
				if _, err := w.Write(piece); err != nil {
					return
				}
			}
		case "/silent":
			w.WriteHeader(http.StatusOK)
			_ = http.NewResponseController(w).Flush()
			<-r.Context().Done()
		case "/loop":
			http.Redirect(w, r, "/loop", http.StatusFound)
		case "/away":
			http.Redirect(w, r, elsewhere, http.StatusFound)
		case "/away-with-body":
			http.Redirect(w, r, elsewhere, http.StatusTemporaryRedirect)
		case "/clouds":
			http.Redirect(w, r, "http://169.254.169.254/latest/meta-data/", http.StatusFound)
		case "/hidden":
			http.Redirect(w, r, "http://[::ffff:169.254.169.254]/", http.StatusFound)
		case "/headers":
			w.Header().Set("X-Long", strings.Repeat("x", 512<<10))
		case "/deep":
			fmt.Fprint(w, strings.Repeat("[", 40_000))
		case "/cut":
			w.Header().Set("Content-Length", "100")
			fmt.Fprint(w, "short")
		}
	})
	w := open(t, nil)
	for path, want := range map[string]string{
		"/endless":        "exceeds 65536 bytes (tutti.max-body-size)",
		"/silent":         "the response timed out",
		"/loop":           "more than 10 redirects",
		"/away-with-body": "it would forward the body",
		"/clouds":         "connectors may not connect to 169.254.169.254",
		"/hidden":         "connectors may not connect to ::ffff:169.254.169.254",
		"/headers":        "server response headers exceeded",
		"/cut":            "unexpected EOF",
	} {
		t.Run(path, func(t *testing.T) {
			w.in(t).runRequest("method = POST\nbody = secret\nreadTimeoutInSeconds = 1\nconnectionTimeoutInSeconds = 1\nfollowRedirects = =true\nurl = "+
				bad.URL+path, nil).HasIncidentAt("request").MessageContains(want)
		})
	}
	t.Run("cross-origin redirect drops secrets", func(t *testing.T) {
		w.in(t).runRequest("authentication.type = bearer\nauthentication.token = {{secrets.TOKEN}}\nheaders = "+
			"={\"X-Key\": \"{{secrets.KEY}}\", Accept: \"text/plain\"}\nqueryParameters = ={k: \"{{secrets.KEY}}\"}\n"+
			"followRedirects = =true\nurl = "+bad.URL+"/away\n# resultExpression = ={seen: [response.body.headers.Accept, "+
			"response.body.headers.Authorization, response.body.headers.XKey, response.body.headers.Referer, "+
			"response.body.url]}", nil).
			IsCompleted().HasVariable("seen", []any{"text/plain", nil, nil, nil, "/"})
	})
	t.Run("invalid JSON becomes a string", func(t *testing.T) {
		w.in(t).runRequest("url = "+bad.URL+"/deep\n# resultExpression = ={size: string length(response.body)}", nil).
			IsCompleted().HasVariable("size", 40_000)
	})
	t.Run("result too large", func(t *testing.T) {
		w.in(t).runRequest("url = "+bad.URL+"/deep\n# resultExpression = ={a: response.body, b: response.body}", nil).
			HasIncidentAt("request").MessageContains("select fewer values with a result expression")
	})
	t.Run("connection refused", func(t *testing.T) {
		gone, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		_ = gone.Close()
		w.in(t).runRequest("url = http://"+gone.Addr().String()+"/?key={{secrets.KEY}}", nil).HasIncidentAt("request").
			MessageContains("connection refused")
	})
}

func TestEgressPolicy(t *testing.T) {
	other := echoServer(t)
	_, port, _ := net.SplitHostPort(strings.TrimPrefix(other.URL, "http://"))
	for name, c := range map[string]struct {
		allow, deny, own, host string
		want                   string // expected error; empty if the host is allowed
	}{
		"local hosts are allowed by default": {host: "127.0.0.1"},
		"the internet only": {
			allow: "public",
			host:  "127.0.0.1",
			want:  "the host is not in tutti.connectors.allow",
		},
		"whatever its name": {
			allow: "public",
			host:  "localhost",
			want:  "the host is not in tutti.connectors.allow",
		},
		"the internet and a name":   {allow: "public,localhost", host: "localhost"},
		"a name is not its address": {allow: "localhost", host: "127.0.0.1", want: "the host is not in"},
		"a network":                 {allow: "127.0.0.0/8", host: "127.0.0.1"},
		"denied by its network": {
			deny: "127.0.0.0/8,::1",
			host: "localhost",
			want: "the host is in tutti.connectors.deny",
		},
		"denied by its name": {
			deny: "localhost",
			host: "LOCALHOST",
			want: "the host is in tutti.connectors.deny",
		},
		"deny overrides allow": {
			allow: "localhost",
			deny:  "127.0.0.1,::1",
			host:  "localhost",
			want:  "the host is in tutti.connectors.deny",
		},
		"another way to write the address": {
			deny: "127.0.0.1",
			host: "[::ffff:7f00:1]",
			want: "the host is in tutti.connectors.deny",
		},
		"the management address": {own: port, host: "127.0.0.1", want: "is a management port"},
		"the management address, if allowed": {
			own: port, allow: "127.0.0.1", host: "127.0.0.1", want: "is a management port",
		},
		"the management port of the unspecified address": {
			own: port, allow: "0.0.0.0/0", host: "0.0.0.0", want: "is a management port",
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := open(t, func(o *connector.Options) {
				o.Egress = connector.EgressPolicy{
					Allow:           hosts(t, c.allow),
					Deny:            hosts(t, c.deny),
					ManagementPorts: strings.Fields(c.own),
				}
			})
			i := w.runRequest("url = http://"+c.host+":"+port, nil)
			if c.want == "" {
				i.IsCompleted()
				return
			}
			i.HasIncidentAt("request").MessageContains(c.want)
		})
	}
}

func hosts(t *testing.T, list string) connector.Hosts {
	t.Helper()
	h, err := connector.ParseHosts(strings.FieldsFunc(list, func(r rune) bool { return r == ',' }))
	if err != nil {
		t.Fatal(err)
	}
	return h
}
