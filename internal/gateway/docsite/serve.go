package docsite

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"hash/crc32"
	"io"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"sync"
)

// policy lets pages load what lies here and nothing else.
const policy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

var kinds = map[string]string{
	".html": "text/html; charset=utf-8", ".md": "text/markdown; charset=utf-8", ".css": "text/css; charset=utf-8", ".js": "text/javascript; charset=utf-8",
	".json": "application/json", ".svg": "image/svg+xml", ".png": "image/png", ".woff2": "font/woff2", ".bpmn": "application/xml", ".dmn": "application/xml",
	".form": "application/json",
}

// A file is ready to be sent. What is compressed already stays as it is.
type file struct {
	body   []byte
	kind   string
	tag    string
	packed bool
}

func newFile(ending string, text []byte) *file {
	f := &file{body: text, kind: kinds[ending], tag: fmt.Sprintf(`"%08x"`, crc32.ChecksumIEEE(text))}
	if f.kind == "" {
		f.kind = "text/plain; charset=utf-8"
	}
	if ending == ".png" || ending == ".woff2" {
		return f
	}
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, _ = w.Write(text) // a buffer takes everything
	_ = w.Close()
	f.body, f.packed = bytes.Clone(out.Bytes()), true
	return f
}

// whole is made once, by whoever asks first.
var whole = sync.OnceValues(build)

// NewHandler serves the site at Path.
func NewHandler() http.Handler { return http.HandlerFunc(serve) }

func serve(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "The documentation can be read, with GET, and nothing else.", http.StatusMethodNotAllowed)
		return
	}
	name := strings.TrimPrefix(r.URL.Path, Path)
	if r.URL.Path+"/" == Path {
		http.Redirect(w, r, Path, http.StatusMovedPermanently)
		return
	}
	f, status, err := find(name)
	if err != nil {
		slog.Error("The documentation could not be made.", "error", err)
		http.Error(w, "The documentation could not be made; the log says why.", http.StatusInternalServerError)
		return
	}
	if plain := strings.TrimSuffix(name, "/"); status == http.StatusNotFound && plain != name {
		if _, status, _ := find(plain); status == http.StatusOK { // or a stranger's link could lead anywhere from here
			http.Redirect(w, r, Path+plain, http.StatusMovedPermanently)
			return
		}
	}
	f.send(w, r, status)
}

func find(name string) (*file, int, error) {
	files, err := whole()
	if err != nil {
		return nil, 0, err
	}
	ready, status := files[name], http.StatusOK
	if ready == nil {
		ready, status = files["404"], http.StatusNotFound
	}
	f, err := ready()
	return f, status, err
}

func (f *file) send(w http.ResponseWriter, r *http.Request, status int) {
	h := w.Header()
	h.Set("Content-Security-Policy", policy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin")
	h.Set("Cache-Control", "no-cache")
	h.Set("Vary", "Accept-Encoding")
	h.Set("Etag", f.tag)
	if status == http.StatusOK && r.Header.Get("If-None-Match") == f.tag {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	h.Set("Content-Type", f.kind)
	body := io.Reader(bytes.NewReader(f.body))
	switch {
	case !f.packed || strings.Contains(r.Header.Get("Accept-Encoding"), "gzip"):
		h.Set("Content-Length", strconv.Itoa(len(f.body)))
		if f.packed {
			h.Set("Content-Encoding", "gzip")
		}
	default:
		plain, err := gzip.NewReader(body)
		if err != nil {
			http.Error(w, "the page could not be unpacked", http.StatusInternalServerError)
			return
		}
		body = plain
	}
	w.WriteHeader(status)
	if r.Method == http.MethodGet {
		_, _ = io.Copy(w, body)
	}
}
