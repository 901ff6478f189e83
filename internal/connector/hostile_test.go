package connector_test

import (
	"fmt"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/connector"
)

// TestHostileServers answer as nobody should. Each is an incident that says so; the cluster goes on.
func TestHostileServers(t *testing.T) {
	other := mirror(t)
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
		"/endless":        "answered with more than the 65536 bytes that fit into variables (tutti.max-body-size)",
		"/silent":         "there was no answer in time",
		"/loop":           "it was redirected more than 10 times",
		"/away-with-body": "which must not get the body that was meant for",
		"/clouds":         "connectors may not speak to 169.254.169.254",
		"/hidden":         "connectors may not speak to ::ffff:169.254.169.254",
		"/headers":        "server response headers exceeded",
		"/cut":            "unexpected EOF",
	} {
		t.Run(path, func(t *testing.T) {
			w.in(t).asks("method = POST\nbody = secret\nreadTimeoutInSeconds = 1\nconnectionTimeoutInSeconds = 1\nurl = "+bad.URL+path, nil).HasIncidentAt("request").MessageContains(want)
		})
	}
	t.Run("a redirect elsewhere takes no secrets along", func(t *testing.T) {
		w.in(t).asks("authentication.type = bearer\nauthentication.token = {{secrets.TOKEN}}\nheaders = ={\"X-Key\": \"{{secrets.KEY}}\", Accept: \"text/plain\"}\nqueryParameters = ={k: \"{{secrets.KEY}}\"}\n"+
			"url = "+bad.URL+"/away\n# resultExpression = ={seen: [response.body.headers.Accept, response.body.headers.Authorization, response.body.headers.XKey, response.body.headers.Referer, response.body.url]}", nil).
			IsCompleted().HasVariable("seen", []any{"text/plain", nil, nil, nil, "/"})
	})
	t.Run("what looks like JSON and is none is a text", func(t *testing.T) {
		w.in(t).asks("url = "+bad.URL+"/deep\n# resultExpression = ={size: string length(response.body)}", nil).IsCompleted().HasVariable("size", 40_000)
	})
	t.Run("an answer that fits, but not twice", func(t *testing.T) {
		w.in(t).asks("url = "+bad.URL+"/deep\n# resultExpression = ={a: response.body, b: response.body}", nil).HasIncidentAt("request").MessageContains("choose with a result expression what the process needs")
	})
	t.Run("nobody there", func(t *testing.T) {
		gone, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		_ = gone.Close()
		w.in(t).asks("url = http://"+gone.Addr().String()+"/?key={{secrets.KEY}}", nil).HasIncidentAt("request").MessageContains("connection refused")
	})
}

// TestHostsThatMayNotBeSpokenTo are known by the address that a name leads to.
func TestHostsThatMayNotBeSpokenTo(t *testing.T) {
	other := mirror(t)
	_, port, _ := net.SplitHostPort(strings.TrimPrefix(other.URL, "http://"))
	for name, c := range map[string]struct {
		allow, deny, own, host string
		want                   string // "": it may be spoken to
	}{
		"by default machines nearby may be":  {host: "127.0.0.1"},
		"the internet only":                  {allow: "public", host: "127.0.0.1", want: "it is not among tutti.connectors.allow"},
		"whatever its name":                  {allow: "public", host: "localhost", want: "it is not among tutti.connectors.allow"},
		"the internet and a name":            {allow: "public,localhost", host: "localhost"},
		"a name is not its address":          {allow: "localhost", host: "127.0.0.1", want: "it is not among"},
		"a network":                          {allow: "127.0.0.0/8", host: "127.0.0.1"},
		"denied by its network":              {deny: "127.0.0.0/8,::1", host: "localhost", want: "tutti.connectors.deny has it"},
		"denied by its name":                 {deny: "localhost", host: "LOCALHOST", want: "tutti.connectors.deny has it"},
		"to deny counts more than to allow":  {allow: "localhost", deny: "127.0.0.1,::1", host: "localhost", want: "tutti.connectors.deny has it"},
		"another way to write the address":   {deny: "127.0.0.1", host: "[::ffff:7f00:1]", want: "tutti.connectors.deny has it"},
		"the management address":             {own: port, host: "127.0.0.1", want: "is for its operators"},
		"the management address, if allowed": {own: port, allow: "127.0.0.1", host: "127.0.0.1"},
	} {
		t.Run(name, func(t *testing.T) {
			w := open(t, func(o *connector.Options) {
				o.Reach = connector.Reach{Allow: hosts(t, c.allow), Deny: hosts(t, c.deny), Own: strings.Fields(c.own)}
			})
			i := w.asks("url = http://"+c.host+":"+port, nil)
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
