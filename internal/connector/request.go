package connector

import (
	"bytes"
	"context"
	"encoding/base64"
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
	store                       bool       // store the response body as a document
	cookies                     bool       // return all Set-Cookie headers as a list
	auth                        feel.Value // the input "authentication"
}

// modelError is an error that a retry cannot fix.
type modelError struct{ error }

func (m modelError) Unwrap() error { return m.error }

func modelErrorf(format string, args ...any) error { return modelError{fmt.Errorf(format, args...)} }

// methods maps the supported HTTP methods to whether they have a body.
var methods = map[string]bool{"GET": false, "HEAD": false, "DELETE": false, "POST": true, "PUT": true, "PATCH": true}

// parseRequest validates an element's inputs.
func parseRequest(in feel.Value, load documentLoader) (*request, error) {
	get := func(name string) feel.Value { return entry(in, name) }
	r := &request{
		method:  strings.ToUpper(toString(get("method"))),
		url:     strings.TrimSpace(toString(get("url"))),
		headers: get("headers"),
		query:   get("queryParameters"),
		auth:    get("authentication"),
		store:   toString(get("storeResponse")) == "true",
		cookies: toString(get("groupSetCookieHeaders")) == "true",
	}
	if r.method == "" {
		r.method = http.MethodGet
	}
	hasBody, known := methods[r.method]
	if !known {
		return nil, modelErrorf("the input method is %q; expected GET, POST, PUT, PATCH, DELETE or HEAD", r.method)
	}
	for name, v := range map[string]feel.Value{
		"headers":         r.headers,
		"queryParameters": r.query,
		"authentication":  r.auth,
	} {
		if !v.IsNull() && v.Kind() != feel.KindContext && toString(v) != "" {
			return nil, modelErrorf("the input %s is a %s; expected a context, such as {name: \"value\"}", name, v.TypeName())
		}
	}
	var err error
	if r.connectTimeout, err = parseTimeout("connectionTimeoutInSeconds", get("connectionTimeoutInSeconds")); err != nil {
		return nil, err
	}
	if r.readTimeout, err = parseTimeout("readTimeoutInSeconds", get("readTimeoutInSeconds")); err != nil {
		return nil, err
	}
	if body := get("body"); hasBody && !body.IsNull() {
		if toString(get("ignoreNullValues")) == "true" {
			body = withoutNulls(body)
		}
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

// build creates the http.Request and marks encoded credentials as sensitive.
func (r *request) build(ctx context.Context, secrets *secretResolver) (*http.Request, error) {
	to, err := url.Parse(r.url)
	if err != nil || to.Scheme != "http" && to.Scheme != "https" || to.Host == "" {
		return nil, modelErrorf("the input url is %q; expected an address that begins with http:// or https://",
			secrets.redact(r.url))
	}
	to.RawQuery = strings.ReplaceAll(to.RawQuery, " ", "%20")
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
	if r.contentType != "" {
		out.Header.Set("Content-Type", r.contentType)
	}
	if err := r.addCredentials(out, query, secrets); err != nil {
		return nil, err
	}
	if len(query) > 0 {
		out.URL.RawQuery = strings.TrimPrefix(out.URL.RawQuery+"&"+query.Encode(), "&")
	}
	return out, nil
}

// addCredentials applies basic, bearer or API key authentication. For OAuth, see tokenRequest.
func (r *request) addCredentials(out *http.Request, query url.Values, secrets *secretResolver) error {
	get := func(name string) string { return toString(entry(r.auth, name)) }
	switch kind := get("type"); kind {
	case "", "noAuth", authClientCredentials:
	case "basic":
		pair := base64.StdEncoding.EncodeToString([]byte(get("username") + ":" + get("password")))
		secrets.markSensitive(pair)
		out.Header.Set("Authorization", "Basic "+pair)
	case "bearer":
		out.Header.Set("Authorization", "Bearer "+get("token"))
	case "apiKey":
		switch name := get("name"); {
		case name == "":
			return modelErrorf("the API key has no name: expected the input authentication.name")
		case get("apiKeyLocation") == "query":
			query.Set(name, get("value"))
		default:
			out.Header.Set(name, get("value"))
		}
	default:
		return modelErrorf("the input authentication.type is %q; supported types are noAuth, basic, bearer, apiKey and %s",
			kind, authClientCredentials)
	}
	return nil
}

// authClientCredentials is the authentication type for the OAuth 2.0 client credentials flow.
const authClientCredentials = "oauth-client-credentials-flow"

// tokenRequest returns the request for an OAuth token, or nil if the model does not use OAuth.
func (r *request) tokenRequest() *request {
	get := func(name string) string { return toString(entry(r.auth, name)) }
	if get("type") != authClientCredentials {
		return nil
	}
	form := url.Values{"grant_type": {"client_credentials"}}
	for input, name := range map[string]string{"scopes": "scope", "audience": "audience"} {
		if value := get(input); value != "" {
			form.Set(name, value)
		}
	}
	t := &request{
		method:         http.MethodPost,
		url:            get("oauthTokenEndpoint"),
		contentType:    "application/x-www-form-urlencoded",
		connectTimeout: r.connectTimeout,
		readTimeout:    r.readTimeout,
	}
	if get("clientAuthentication") == "basicAuthHeader" {
		t.auth = feel.NewContext(feel.Entry{Key: "type", Value: feel.String("basic")},
			feel.Entry{Key: "username", Value: entry(r.auth, "clientId")},
			feel.Entry{Key: "password", Value: entry(r.auth, "clientSecret")})
	} else {
		form.Set("client_id", get("clientId"))
		form.Set("client_secret", get("clientSecret"))
	}
	t.body = []byte(form.Encode())
	return t
}
