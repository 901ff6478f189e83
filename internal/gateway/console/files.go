package console

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"io"
	"mime"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"

	"github.com/tutti-io/tutti/internal/gateway/basepath"
)

// contentSecurityPolicy allows only same-origin resources. The diagram and form libraries need inline styles, and blob
// URLs for document previews.
const contentSecurityPolicy = "default-src 'self'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src " +
	"'self' data: blob:; font-src 'self'; " +
	"connect-src 'self'; object-src blob:; frame-src 'self' blob:; base-uri 'self'; form-action 'none'; " +
	"frame-ancestors 'none'"

// file is a static file whose body is a complete gzip stream.
type file struct {
	body        []byte
	contentType string
	etag        string
}

type files map[string]*file

// loadFiles unpacks the embedded zip once per process.
var loadFiles = sync.OnceValues(func() (files, error) { return unpack(embeddedZip) })

// unpack converts zip entries to gzip streams without recompressing: both formats wrap the same deflate data.
func unpack(archive []byte) (files, error) {
	if len(archive) == 0 {
		return nil, nil
	}
	r, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return nil, err
	}
	all := files{}
	for _, entry := range r.File {
		if entry.Method != zip.Deflate {
			return nil, fmt.Errorf("%s: expected deflated bytes, found method %d", entry.Name, entry.Method)
		}
		raw, err := entry.OpenRaw()
		if err != nil {
			return nil, err
		}
		body := bytes.NewBuffer([]byte{0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 255})
		if _, err := io.Copy(body, raw); err != nil {
			return nil, err
		}
		end := binary.LittleEndian.AppendUint32(nil, entry.CRC32)
		body.Write(binary.LittleEndian.AppendUint32(end, uint32(entry.UncompressedSize64)))
		all["/"+entry.Name] = &file{
			body:        body.Bytes(),
			contentType: contentTypeOf(entry.Name),
			etag:        fmt.Sprintf(`"%08x"`, entry.CRC32),
		}
	}
	if all["/index.html"] == nil {
		return nil, fmt.Errorf("expected an index.html, found %d other files", len(all))
	}
	return all, nil
}

// contentTypeOf returns a file's media type. Common types are fixed, because some systems map scripts to text/plain.
func contentTypeOf(name string) string {
	switch path.Ext(name) {
	case ".html":
		return "text/html; charset=utf-8"
	case ".js":
		return "text/javascript; charset=utf-8"
	case ".css":
		return "text/css; charset=utf-8"
	case ".woff2":
		return "font/woff2"
	case ".svg":
		return "image/svg+xml"
	}
	if known := mime.TypeByExtension(path.Ext(name)); known != "" {
		return known
	}
	return "application/octet-stream"
}

// servePage serves a static file, or index.html for any browser navigation, because routing happens in the client.
func (c *Console) servePage(w http.ResponseWriter, r *http.Request) {
	f := c.files[r.URL.Path]
	isPage := f == nil || r.URL.Path == "/index.html"
	if r.Method != http.MethodGet && r.Method != http.MethodHead || f == nil && !isNavigation(r) {
		c.options.Next.ServeHTTP(w, r)
		return
	}
	if isPage {
		f = c.files["/index.html"]
	}
	h := w.Header()
	h.Set("Content-Security-Policy", contentSecurityPolicy+", "+basepath.ScriptPolicy(r, "/assets/", "/theme.js"))
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Frame-Options", "DENY")
	h.Set("Referrer-Policy", "same-origin")
	h.Set("Etag", f.etag)
	h.Add("Vary", "Accept, Accept-Encoding, "+basepath.Header)
	h.Set("Cache-Control", "no-cache")
	if !isPage {
		h.Set("Cache-Control", "public, max-age=31536000, immutable") // file names contain a content hash
	}
	if r.Header.Get("If-None-Match") == f.etag {
		w.WriteHeader(http.StatusNotModified)
		return
	}
	h.Set("Content-Type", f.contentType)
	if isPage && basepath.Of(r) != "" {
		page, _ := io.ReadAll(f.reader())
		_, _ = w.Write(basepath.RewriteLinks(r, page))
		return
	}
	f.send(w, r)
}

// isNavigation distinguishes a browser navigation from an API client that uses a wrong path.
func isNavigation(r *http.Request) bool {
	return r.URL.Path == "/" || strings.Contains(r.Header.Get("Accept"), "text/html") &&
		!strings.HasPrefix(r.URL.Path, "/assets/")
}

func (f *file) send(w http.ResponseWriter, r *http.Request) {
	if strings.Contains(r.Header.Get("Accept-Encoding"), "gzip") {
		w.Header().Set("Content-Encoding", "gzip")
		w.Header().Set("Content-Length", strconv.Itoa(len(f.body)))
		if r.Method == http.MethodGet {
			_, _ = w.Write(f.body)
		}
		return
	}
	if r.Method == http.MethodHead {
		return
	}
	_, _ = io.Copy(w, f.reader())
}

// reader returns the uncompressed content.
func (f *file) reader() io.Reader {
	plain, _ := gzip.NewReader(bytes.NewReader(f.body)) // unpack wrote a valid header
	return plain
}
