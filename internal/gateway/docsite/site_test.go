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
	recorder := httptest.NewRecorder()
	NewHandler().ServeHTTP(recorder, request)
	return recorder
}

var (
	links   = regexp.MustCompile(`(?:href|src)="([^"]*)"`)
	targets = regexp.MustCompile(` id="([^"]*)"`)
)

func TestLinksAndAnchorsResolve(t *testing.T) {
	files, err := buildSite()
	if err != nil {
		t.Fatal(err)
	}
	known, bodies := map[string]bool{}, map[string]string{}
	for name, ready := range files {
		known[Path+name] = true
		f, err := ready()
		if err != nil {
			t.Fatal(name, err)
		}
		if f.contentType != contentTypes[".html"] {
			continue
		}
		bodies[name] = get(t, Path+name).Body.String()
		for _, id := range targets.FindAllStringSubmatch(bodies[name], -1) {
			known[Path+name+"#"+id[1]] = true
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
			if strings.HasPrefix(to, Path) && !known[to] {
				t.Errorf("%s%s: link target %s does not exist", Path, name, to)
			}
			if to == "" || !strings.HasPrefix(to, "/") && !strings.HasPrefix(to, "https://") &&
				!strings.HasPrefix(to, "http://127.0.0.1") {
				t.Errorf("%s%s: a link leads to %q, expected an address of this server or an https one", Path, name, to)
			}
		}
	}
}

func TestContentsListEveryPage(t *testing.T) {
	files, err := loadSite()
	if err != nil {
		t.Fatal(err)
	}
	err = fs.WalkDir(docs.Files, ".", func(name string, entry fs.DirEntry, err error) error {
		if path.Ext(name) == ".md" && files[pagePath(name)] == nil {
			t.Errorf("docs/README.md does not name %s: put it into the section that it belongs to", name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestPageHeadersCachingAndRedirects(t *testing.T) {
	page := get(t, "/docs/operations")
	if page.Code != 200 || !strings.Contains(page.Body.String(), `<h2 id="backup">Backup`) {
		t.Fatalf("%d %.300s", page.Code, page.Body)
	}
	if policy := page.Header().Get("Content-Security-Policy"); !strings.HasPrefix(policy,
		"default-src 'none'; script-src 'self'; style-src 'self';") {
		t.Errorf("the policy is too permissive: %s", policy)
	}
	if again := get(t, "/docs/operations", "If-None-Match",
		page.Header().Get("Etag")); again.Code != http.StatusNotModified {
		t.Errorf("the same page was sent twice: %d", again.Code)
	}
	if packed := get(t, "/docs/operations", "Accept-Encoding",
		"gzip"); packed.Header().Get("Content-Encoding") != "gzip" || packed.Body.Len() >= page.Body.Len() {
		t.Errorf("got %d compressed bytes for %d", packed.Body.Len(), page.Body.Len())
	}
	for address, want := range map[string]string{"/docs/operations/": "/docs/operations", "/docs": "/docs/"} {
		if moved := get(t, address); moved.Code != http.StatusMovedPermanently || moved.Header().Get("Location") != want {
			t.Errorf("%s leads to %q with %d", address, moved.Header().Get("Location"), moved.Code)
		}
	}
	if missing := get(t, "/docs/opertions"); missing.Code != http.StatusNotFound ||
		!strings.Contains(missing.Body.String(), "Page not found") {
		t.Errorf("%d %.300s", missing.Code, missing.Body)
	}
	if text := get(t, "/docs/operations.md"); !strings.HasPrefix(text.Body.String(), "# Operations") {
		t.Errorf("the page as Markdown is %.100s", text.Body)
	}
}

func TestPathTraversalAndWritesAreRejected(t *testing.T) {
	for _, address := range []string{"/docs/../go.mod", "/docs/docs.go", "/docs/assets/page.html",
		"/docs/%2e%2e/README.md", "/docs//etc/passwd",
		"/docs/..%2f%5cevil.example/", "/docs/%2f%5cevil.example/"} { // browsers read /\evil.example as another host
		if recorder := get(t, address); recorder.Code != http.StatusNotFound {
			t.Errorf("%s: %d %.100s", address, recorder.Code, recorder.Body)
		}
	}
	recorder := httptest.NewRecorder()
	NewHandler().ServeHTTP(recorder, httptest.NewRequest(http.MethodPost, "/docs/", strings.NewReader("x")))
	if recorder.Code != http.StatusMethodNotAllowed || recorder.Header().Get("Allow") != "GET, HEAD" {
		t.Errorf("POST was not rejected: %d", recorder.Code)
	}
}

func TestReferenceListsEveryOperation(t *testing.T) {
	all := get(t, "/docs/api").Body.String()
	if n := strings.Count(all, `<code class="method">`); n != 244+9 {
		t.Errorf("found %d operations, expected 244 of Camunda and 9 of Tutti", n)
	}
	jobs := get(t, "/docs/api/job").Body.String()
	for _, part := range []string{`<h2 id="completeJob">Complete a job`, "/v2/jobs/{jobKey}/completion",
		"The result variables of the job.", "<b>409</b>"} {
		if !strings.Contains(jobs, part) {
			t.Errorf("the page about jobs does not have %q", part)
		}
	}
}

func TestSearchIndexCoversPagesAndReference(t *testing.T) {
	var parts []indexEntry
	if err := json.Unmarshal(get(t, "/docs/assets/search.json").Body.Bytes(), &parts); err != nil {
		t.Fatal(err)
	}
	has := map[string]string{}
	for _, part := range parts {
		has[part.Address] += part.Text
	}
	for address, word := range map[string]string{
		"/docs/operations#backup":   "tutti backup",
		"/docs/api/job#completeJob": "/jobs/{jobKey}/completion",
	} {
		if !strings.Contains(has[address], word) {
			t.Errorf("the index entry of %s is %q", address, has[address])
		}
	}
}

func TestColorsMatchConsole(t *testing.T) {
	theirs, err := os.ReadFile("../../../console/src/styles/tokens.css")
	if err != nil {
		t.Fatal(err)
	}
	ours, err := assets.ReadFile("assets/site.css")
	if err != nil {
		t.Fatal(err)
	}
	color := regexp.MustCompile(`(--[a-z0-9-]+): *(#[0-9a-f]{6});`)
	for _, theme := range []string{":root {", `:root[data-theme="dark"] {`} {
		known := map[string]string{}
		for _, c := range color.FindAllStringSubmatch(block(string(theirs), theme), -1) {
			known[c[1]] = c[2]
		}
		mine := color.FindAllStringSubmatch(block(string(ours), theme), -1)
		if len(mine) < 10 {
			t.Errorf("%s has %d colors, expected more", theme, len(mine))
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

func BenchmarkBuildSite(b *testing.B) {
	for b.Loop() {
		if _, err := buildSite(); err != nil {
			b.Fatal(err)
		}
	}
}
