package connector

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/tutti-io/tutti/feel"
)

// request is an outbound HTTP request, as configured by an element's inputs.
type request struct {
	method, url                 string
	headers                     feel.Value
	query                       feel.Value
	body                        []byte // nil for no body
	contentType                 string
	connectTimeout, readTimeout time.Duration
	writeTimeout                time.Duration // additional time for sending the body
	followRedirects             bool
	tls                         *tls.Config // nil for the default configuration
	format                      bodyFormat
	cookies                     bool       // return all Set-Cookie headers as a list
	auth                        feel.Value // see selectAuthentication
}

// modelError is an error that a retry cannot fix.
type modelError struct{ error }

func (m modelError) Unwrap() error { return m.error }

func modelErrorf(format string, args ...any) error { return modelError{fmt.Errorf(format, args...)} }

// methods maps the supported HTTP methods to whether they have a body.
var methods = map[string]bool{"GET": false, "HEAD": false, "DELETE": false, "POST": true, "PUT": true, "PATCH": true}

// parseRequest validates an element's inputs. Errors keep the case of values, so that secrets can be redacted.
func parseRequest(in feel.Value, load documentLoader) (*request, error) {
	get := func(name string) feel.Value { return entry(in, name) }
	r := &request{
		method:  strings.ToUpper(toString(get("method"))),
		url:     strings.TrimSpace(toString(get("url"))),
		headers: get("headers"),
		query:   get("queryParameters"),
	}
	if r.method == "" {
		r.method = http.MethodGet
	}
	hasBody, known := methods[r.method]
	if !known {
		return nil, modelErrorf("the input method is %q; expected GET, POST, PUT, PATCH, DELETE or HEAD",
			toString(get("method")))
	}
	for _, name := range []string{"headers", "queryParameters", "authentication", "clientTls", "documentReturnFormat"} {
		if v := get(name); !v.IsNull() && v.Kind() != feel.KindContext && toString(v) != "" {
			return nil, modelErrorf("the input %s is a %s; expected a context, such as {name: \"value\"}", name, v.TypeName())
		}
	}
	var failures []error
	check := func(err error) { failures = append(failures, err) }
	flag := func(name string) bool {
		text := strings.ToLower(strings.TrimSpace(toString(get(name))))
		if text != "" && text != "true" && text != "false" {
			check(modelErrorf("the input %s is %q; expected true or false", name, toString(get(name))))
		}
		return text == "true"
	}
	timeout := func(name string) time.Duration {
		d, err := parseTimeout(name, get(name))
		check(err)
		return d
	}
	r.followRedirects, r.cookies = flag("followRedirects"), flag("groupSetCookieHeaders")
	r.connectTimeout, r.readTimeout = timeout("connectionTimeoutInSeconds"), timeout("readTimeoutInSeconds")
	if toString(get("writeTimeoutInSeconds")) != "" {
		r.writeTimeout = timeout("writeTimeoutInSeconds")
	}
	var err error
	r.auth, err = selectAuthentication(in)
	check(err)
	r.format, err = parseBodyFormat(get("documentReturnFormat"), flag("storeResponse"))
	check(err)
	r.tls, err = parseClientTLS(get("clientTls"))
	check(err)
	if r.tls != nil && !strings.HasPrefix(strings.ToLower(r.url), "https://") {
		check(modelErrorf("the input clientTls needs a url that begins with https://"))
	}
	body := get("body")
	if flag("ignoreNullValues") {
		body = withoutNulls(body)
	}
	if err = errors.Join(failures...); err == nil && hasBody && !body.IsNull() {
		err = r.setBody(body, load)
	}
	return r, err
}

const (
	defaultTimeout = 20 * time.Second // for a timeout that the model does not set
	maxTimeout     = 10 * time.Minute // for a whole request, regardless of the model
)

func parseTimeout(name string, v feel.Value) (time.Duration, error) {
	text := strings.TrimSpace(toString(v))
	if text == "" {
		return defaultTimeout, nil
	}
	seconds, err := strconv.ParseUint(text, 10, 31)
	if err != nil {
		return 0, modelErrorf("the input %s is %q; expected a whole number of seconds", name, text)
	}
	if seconds == 0 {
		return maxTimeout, nil
	}
	return min(time.Duration(seconds)*time.Second, maxTimeout), nil
}

// header returns the value of a header, ignoring case.
func (r *request) header(name string) string {
	for key, value := range r.headers.Entries() {
		if strings.EqualFold(key, name) {
			return toString(value)
		}
	}
	return ""
}

// setBody encodes body according to the content type. A string is sent unchanged, except as multipart.
func (r *request) setBody(body feel.Value, load documentLoader) (err error) {
	if r.contentType = r.header("Content-Type"); r.contentType == "" {
		r.contentType = "application/json"
	}
	kind, _, _ := strings.Cut(strings.ToLower(r.contentType), ";")
	if kind = strings.TrimSpace(kind); kind == "multipart/form-data" {
		r.body, r.contentType, err = encodeMultipart(body, load)
		return err
	}
	if body, err = inlineDocuments(body, load); err != nil {
		return err
	}
	text, isText := body.AsString()
	if kind == "application/x-www-form-urlencoded" && !isText {
		text, isText = toURLValues(body).Encode(), true
	}
	if isText {
		r.body = []byte(text)
		return nil
	}
	r.body = body.AppendJSON([]byte{})
	return nil
}

// toURLValues converts a context. Lists become repeated parameters, and nulls are omitted.
func toURLValues(v feel.Value) url.Values {
	out := url.Values{}
	for name, value := range v.Entries() {
		items, isList := value.AsList()
		if !isList {
			items = []feel.Value{value}
		}
		for _, item := range items {
			if !item.IsNull() {
				out.Add(name, toString(item))
			}
		}
	}
	return out
}

func withoutNulls(v feel.Value) feel.Value {
	if items, ok := v.AsList(); ok {
		out := slices.Clone(items)
		for i := range out {
			out[i] = withoutNulls(out[i])
		}
		return feel.List(out...)
	}
	if v.Kind() != feel.KindContext {
		return v
	}
	var out []feel.Entry
	for name, value := range v.Entries() {
		if !value.IsNull() {
			out = append(out, feel.Entry{Key: name, Value: withoutNulls(value)})
		}
	}
	return feel.NewContext(out...)
}

// escapeInvalid percent-encodes the bytes that a URL may not contain, and keeps everything that is already encoded.
func escapeInvalid(text string) string {
	var out strings.Builder
	for _, c := range []byte(text) {
		if c <= ' ' || c > '~' || strings.IndexByte("\"<>\\^`{|}", c) >= 0 {
			fmt.Fprintf(&out, "%%%02X", c)
		} else {
			out.WriteByte(c)
		}
	}
	return out.String()
}

// build creates the http.Request and marks encoded credentials as sensitive.
func (r *request) build(ctx context.Context, secrets *secretResolver) (*http.Request, error) {
	to, err := url.Parse(r.url)
	if err != nil || to.Scheme != "http" && to.Scheme != "https" || to.Host == "" {
		return nil, modelErrorf("the input url is %q; expected an address that begins with http:// or https://",
			secrets.redact(r.url))
	}
	to.RawPath, to.RawQuery = escapeInvalid(to.RawPath), escapeInvalid(to.RawQuery)
	query := toURLValues(r.query)
	out, err := http.NewRequestWithContext(ctx, r.method, to.String(), bytes.NewReader(r.body))
	if err != nil {
		return nil, modelError{err}
	}
	if r.body == nil {
		out.Body, out.GetBody = http.NoBody, nil
	}
	for name, value := range r.headers.Entries() {
		if !value.IsNull() {
			out.Header.Set(name, toString(value))
		}
	}
	if host := out.Header.Get("Host"); host != "" { // the transport ignores this header
		out.Host = host
	}
	if r.contentType != "" {
		out.Header.Set("Content-Type", r.contentType)
	}
	if err := r.addCredentials(out, query, secrets); err != nil {
		return nil, err
	}
	if err := secrets.checkDestination(out); err != nil {
		return nil, err
	}
	if len(query) > 0 {
		out.URL.RawQuery = strings.TrimPrefix(out.URL.RawQuery+"&"+query.Encode(), "&")
	}
	return out, nil
}
