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

	"github.com/tutti-io/tutti/internal/gateway/basepath"
)

// contentSecurityPolicy allows only same-origin resources.
const contentSecurityPolicy = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; " +
	"font-src 'self'; connect-src 'self'; " +
	"base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

var contentTypes = map[string]string{
	".html":  "text/html; charset=utf-8",
	".md":    "text/markdown; charset=utf-8",
	".css":   "text/css; charset=utf-8",
	".js":    "text/javascript; charset=utf-8",
	".json":  "application/json",
	".svg":   "image/svg+xml",
	".png":   "image/png",
	".woff2": "font/woff2",
	".bpmn":  "application/xml",
	".dmn":   "application/xml",
	".form":  "application/json",
}

// file is a prepared response body. It is gzipped unless its format is already compressed.
type file struct {
	body        []byte
	contentType string
	etag        string
	isGzipped   bool
}

func newFile(extension string, text []byte) *file {
	f := &file{body: text, contentType: contentTypes[extension], etag: fmt.Sprintf(`"%08x"`, crc32.ChecksumIEEE(text))}
	if f.contentType == "" {
		f.contentType = "text/plain; charset=utf-8"
	}
	if extension == ".png" || extension == ".woff2" {
		return f
	}
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, _ = w.Write(text) // writing to a buffer cannot fail
	_ = w.Close()
	f.body, f.isGzipped = bytes.Clone(out.Bytes()), true
	return f
}

// loadSite builds the site once, on first use.
var loadSite = sync.OnceValues(buildSite)

// NewHandler serves the site at Path.
func NewHandler() http.Handler { return http.HandlerFunc(serve) }

func serve(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		w.Header().Set("Allow", "GET, HEAD")
		http.Error(w, "The documentation supports only GET and HEAD.", http.StatusMethodNotAllowed)
		return
	}
	name := strings.TrimPrefix(r.URL.Path, Path)
	if r.URL.Path+"/" == Path {
		basepath.Redirect(w, r, Path, http.StatusMovedPermanently)
		return
	}
	f, status, err := findFile(name)
	if err != nil {
		slog.Error("The documentation could not be built.", "error", err)
		http.Error(w, "The documentation could not be built; see the server log.", http.StatusInternalServerError)
		return
	}
	if plain := strings.TrimSuffix(name, "/"); status == http.StatusNotFound && plain != name {
		if _, status, _ := findFile(plain); status == http.StatusOK { // existing pages only, to prevent open redirects
			basepath.Redirect(w, r, Path+plain, http.StatusMovedPermanently)
			return
		}
	}
	f.send(w, r, status)
}

// findFile returns the site's file at a path, or else the 404 page, with the HTTP status to send.
func findFile(name string) (*file, int, error) {
	files, err := loadSite()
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
	h.Set("Content-Security-Policy", contentSecurityPolicy+", "+basepath.ScriptPolicy(r, Path+"assets/"))
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin")
	h.Set("Cache-Control", "no-cache")
	h.Set("Vary", "Accept-Encoding, "+basepath.Header)
	h.Set("Etag", f.etag)
	if status == http.StatusOK && r.Header.Get("If-None-Match") == f.etag {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	h.Set("Content-Type", f.contentType)
	body := io.Reader(bytes.NewReader(f.body))
	needsPrefix := basepath.Of(r) != "" && f.contentType == contentTypes[".html"]
	switch {
	case !f.isGzipped || !needsPrefix && strings.Contains(r.Header.Get("Accept-Encoding"), "gzip"):
		h.Set("Content-Length", strconv.Itoa(len(f.body)))
		if f.isGzipped {
			h.Set("Content-Encoding", "gzip")
		}
	default:
		plain, err := gzip.NewReader(body)
		if err != nil {
			http.Error(w, "the page could not be decompressed", http.StatusInternalServerError)
			return
		}
		body = plain
	}
	if needsPrefix {
		page, _ := io.ReadAll(body) // reads from memory
		body = bytes.NewReader(basepath.RewriteLinks(r, page))
	}
	w.WriteHeader(status)
	if r.Method == http.MethodGet {
		_, _ = io.Copy(w, body)
	}
}
