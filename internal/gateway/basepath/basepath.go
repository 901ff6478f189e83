// Package basepath lets the server run below a URL path prefix, such as https://intranet/tutti/. Handlers see paths
// without the prefix, and add it to the links, redirects and cookies that they send.
package basepath

import (
	"context"
	"fmt"
	"net/http"
	"net/netip"
	"regexp"
	"slices"
	"strings"
)

// Header is the header in which a reverse proxy names the prefix that it has removed from the path.
const Header = "X-Forwarded-Prefix"

const maxLength = 200

// validPrefix matches prefixes that need no escaping in URLs, HTML and cookies, and cannot point to another host.
var validPrefix = regexp.MustCompile(`^(/[\w~-][\w.~-]*)*$`)

// Parse validates a prefix and removes its trailing slash. "" and "/" mean no prefix.
func Parse(text string) (string, error) {
	prefix := strings.TrimSuffix(text, "/")
	if len(prefix) > maxLength || !validPrefix.MatchString(prefix) {
		return "", fmt.Errorf("expected a path such as /tutti, of at most %d letters, digits and the characters /_.~-, "+
			"found %.300q", maxLength, text)
	}
	return prefix, nil
}

// tuttiAPI is the path of Tutti's own operations. It must not be mistaken for /v1 below the context path /tutti.
const tuttiAPI = "/tutti/v1/"

type contextKey struct{}

// Of returns the prefix below which the client addressed the server: "" or a path such as "/tutti".
func Of(r *http.Request) string {
	prefix, _ := r.Context().Value(contextKey{}).(string)
	return prefix
}

// Handler determines the prefix of each request. It accepts Header from proxies and from loopback addresses, and
// removes contextPath, a result of Parse, from paths that start with it. Other paths are served unchanged, so that
// internal clients need no prefix. If handlers are nested, the outer one decides.
func Handler(contextPath string, proxies []netip.Prefix, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if contextPath == "" && r.Header[Header] == nil || Of(r) != "" {
			next.ServeHTTP(w, r)
			return
		}
		prefix, err := forwardedPrefix(r, proxies)
		if err != nil {
			http.Error(w, "invalid header "+Header+": "+err.Error(), http.StatusBadRequest)
			return
		}
		handler := next
		if contextPath != "" && strings.HasPrefix(r.URL.Path+"/", contextPath+"/") &&
			!strings.HasPrefix(r.URL.Path, tuttiAPI) {
			// Some proxies send the header without removing the prefix.
			prefix, handler = strings.TrimSuffix(prefix, contextPath)+contextPath, http.StripPrefix(contextPath, next)
			if r.URL.Path == contextPath {
				handler = http.RedirectHandler(prefix+"/", http.StatusFound)
			}
		}
		if strings.Contains(r.URL.Path, "//") || strings.Contains(r.URL.Path, "/.") {
			w = cleanPathWriter{w, prefix}
		}
		handler.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), contextKey{}, prefix)))
	})
}

// cleanPathWriter adds the prefix to the 307 with which http.ServeMux removes empty and dot segments from a path.
// Without it, the client would repeat its request, with credentials, to another application on the same host.
type cleanPathWriter struct {
	http.ResponseWriter
	prefix string
}

func (w cleanPathWriter) WriteHeader(status int) {
	if to := w.Header().Get("Location"); status == http.StatusTemporaryRedirect && strings.HasPrefix(to, "/") {
		w.Header().Set("Location", w.prefix+to)
	}
	w.ResponseWriter.WriteHeader(status)
}

// Unwrap lets http.ResponseController reach the connection.
func (w cleanPathWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func forwardedPrefix(r *http.Request, proxies []netip.Prefix) (string, error) {
	peer, _ := netip.ParseAddrPort(r.RemoteAddr)
	from := peer.Addr().Unmap().WithZone("")
	if !from.IsLoopback() && !slices.ContainsFunc(proxies, func(p netip.Prefix) bool { return p.Contains(from) }) {
		return "", nil
	}
	return Parse(r.Header.Get(Header))
}

// Redirect redirects to a path of this server, such as "/setup".
func Redirect(w http.ResponseWriter, r *http.Request, path string, status int) {
	http.Redirect(w, r, Of(r)+path, status)
}

// absoluteLink matches an HTML attribute up to the leading slash of its value. Quotes in text are escaped, so it does
// not match there.
var absoluteLink = regexp.MustCompile(`( (?:href|src|data-[a-z]+)=")/`)

// RewriteLinks adds the request's prefix to the absolute paths in an HTML page.
func RewriteLinks(r *http.Request, page []byte) []byte {
	return absoluteLink.ReplaceAll(page, []byte("${1}"+Of(r)+"/"))
}
