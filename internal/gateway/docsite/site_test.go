package docsite

import (
	"encoding/json"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/docs"
)

func get(t *testing.T, address string, header ...string) *httptest.ResponseRecorder {
	t.Helper()
	request := httptest.NewRequest(http.MethodGet, address, nil)
	for i := 0; i < len(header); i += 2 {
		request.Header.Set(header[i], header[i+1])
	}
	answer := httptest.NewRecorder()
	NewHandler().ServeHTTP(answer, request)
	return answer
}

var (
	links   = regexp.MustCompile(`(?:href|src)="([^"]*)"`)
	targets = regexp.MustCompile(` id="([^"]*)"`)
)

// Every link of every page leads to something, also those into the midst of a page.
func TestEveryLinkLeadsSomewhere(t *testing.T) {
	files, err := build()
	if err != nil {
		t.Fatal(err)
	}
	places, bodies := map[string]bool{}, map[string]string{}
	for name, ready := range files {
		places[Path+name] = true
		f, err := ready()
		if err != nil {
			t.Fatal(name, err)
		}
		if f.kind != kinds[".html"] {
			continue
		}
		bodies[name] = get(t, Path+name).Body.String()
		for _, id := range targets.FindAllStringSubmatch(bodies[name], -1) {
			places[Path+name+"#"+id[1]] = true
		}
	}
	if len(bodies) < 50 {
		t.Errorf("found %d pages, expected those of the documentation and of the reference", len(bodies))
	}
	for name, body := range bodies {
		for _, link := range links.FindAllStringSubmatch(body, -1) {
			to := strings.ReplaceAll(link[1], "&amp;", "&")
			if strings.HasPrefix(to, "#") {
				to = Path + name + to
			}
			if strings.HasPrefix(to, Path) && !places[to] {
				t.Errorf("%s%s: a link leads to %s, which is not there", Path, name, to)
			}
			if to == "" || !strings.HasPrefix(to, "/") && !strings.HasPrefix(to, "https://") && !strings.HasPrefix(to, "http://127.0.0.1") {
				t.Errorf("%s%s: a link leads to %q, expected an address of this server or an https one", Path, name, to)
			}
		}
	}
}

// A page that the table of contents does not name would be found by nobody.
func TestEveryPageIsInTheContents(t *testing.T) {
	files, err := whole()
	if err != nil {
		t.Fatal(err)
	}
	err = fs.WalkDir(docs.Files, ".", func(name string, entry fs.DirEntry, err error) error {
		if path.Ext(name) == ".md" && files[address(name)] == nil {
			t.Errorf("docs/README.md does not name %s: put it into the section that it belongs to", name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestWhatABrowserGets(t *testing.T) {
	page := get(t, "/docs/operations")
	if page.Code != 200 || !strings.Contains(page.Body.String(), `<h2 id="backup">Backup`) {
		t.Fatalf("%d %.300s", page.Code, page.Body)
	}
	if policy := page.Header().Get("Content-Security-Policy"); !strings.HasPrefix(policy, "default-src 'none'; script-src 'self'; style-src 'self';") {
		t.Errorf("the policy lets too much in: %s", policy)
	}
	if again := get(t, "/docs/operations", "If-None-Match", page.Header().Get("Etag")); again.Code != http.StatusNotModified {
		t.Errorf("the same page was sent twice: %d", again.Code)
	}
	if packed := get(t, "/docs/operations", "Accept-Encoding", "gzip"); packed.Header().Get("Content-Encoding") != "gzip" || packed.Body.Len() >= page.Body.Len() {
		t.Errorf("%d bytes came for %d", packed.Body.Len(), page.Body.Len())
	}
	for address, want := range map[string]string{"/docs/operations/": "/docs/operations", "/docs": "/docs/"} {
		if moved := get(t, address); moved.Code != http.StatusMovedPermanently || moved.Header().Get("Location") != want {
			t.Errorf("%s leads to %q with %d", address, moved.Header().Get("Location"), moved.Code)
		}
	}
	if lost := get(t, "/docs/opertions"); lost.Code != http.StatusNotFound || !strings.Contains(lost.Body.String(), "There is no such page") {
		t.Errorf("%d %.300s", lost.Code, lost.Body)
	}
	if text := get(t, "/docs/operations.md"); !strings.HasPrefix(text.Body.String(), "# Operations") {
		t.Errorf("the page as Markdown is %.100s", text.Body)
	}
}

func TestNothingElseIsServed(t *testing.T) {
	for _, address := range []string{"/docs/../go.mod", "/docs/docs.go", "/docs/look/page.html", "/docs/%2e%2e/README.md", "/docs//etc/passwd",
		"/docs/..%2f%5cevil.example/", "/docs/%2f%5cevil.example/"} { // browsers read /\evil.example as another host
		if answer := get(t, address); answer.Code != http.StatusNotFound {
			t.Errorf("%s: %d %.100s", address, answer.Code, answer.Body)
		}
	}
	answer := httptest.NewRecorder()
	NewHandler().ServeHTTP(answer, httptest.NewRequest(http.MethodPost, "/docs/", strings.NewReader("x")))
	if answer.Code != http.StatusMethodNotAllowed || answer.Header().Get("Allow") != "GET, HEAD" {
		t.Errorf("something was written to the documentation: %d", answer.Code)
	}
}

func TestTheReferenceHasEveryOperation(t *testing.T) {
	all := get(t, "/docs/api").Body.String()
	if n := strings.Count(all, `<code class="method">`); n != 183 {
		t.Errorf("found %d operations, expected 183", n)
	}
	jobs := get(t, "/docs/api/job").Body.String()
	for _, part := range []string{`<h2 id="completeJob">Complete a job`, "/v2/jobs/{jobKey}/completion", "What the job produced.", "<b>409</b>"} {
		if !strings.Contains(jobs, part) {
			t.Errorf("the page about jobs does not have %q", part)
		}
	}
}

func TestTheSearchKnowsEveryPage(t *testing.T) {
	var parts []found
	if err := json.Unmarshal(get(t, "/docs/look/search.json").Body.Bytes(), &parts); err != nil {
		t.Fatal(err)
	}
	has := map[string]string{}
	for _, part := range parts {
		has[part.Address] += part.Text
	}
	for address, word := range map[string]string{"/docs/operations#backup": "tutti backup", "/docs/api/job#completeJob": "/jobs/{jobKey}/completion"} {
		if !strings.Contains(has[address], word) {
			t.Errorf("the search knows of %s only %q", address, has[address])
		}
	}
}

// The site and the console are one house: what has a colour there has the same here.
func TestTheColoursAreThoseOfTheConsole(t *testing.T) {
	theirs, err := os.ReadFile("../../../console/src/styles/tokens.css")
	if err != nil {
		t.Fatal(err)
	}
	ours, err := look.ReadFile("look/site.css")
	if err != nil {
		t.Fatal(err)
	}
	colour := regexp.MustCompile(`(--[a-z0-9-]+): *(#[0-9a-f]{6});`)
	for _, theme := range []string{":root {", `:root[data-theme="dark"] {`} {
		known := map[string]string{}
		for _, c := range colour.FindAllStringSubmatch(block(string(theirs), theme), -1) {
			known[c[1]] = c[2]
		}
		mine := colour.FindAllStringSubmatch(block(string(ours), theme), -1)
		if len(mine) < 10 {
			t.Errorf("%s has %d colours, expected more", theme, len(mine))
		}
		for _, c := range mine {
			if known[c[1]] != c[2] {
				t.Errorf("%s %s is %s here and %s in the console", theme, c[1], c[2], known[c[1]])
			}
		}
	}
}

func block(css, begin string) string {
	_, rest, _ := strings.Cut(css, begin)
	inside, _, _ := strings.Cut(rest, "}")
	return inside
}

func BenchmarkMakingTheSite(b *testing.B) {
	for b.Loop() {
		if _, err := build(); err != nil {
			b.Fatal(err)
		}
	}
}
