package clientcmd

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"mime/multipart"
	"net/http"
	"strings"

	"github.com/tutti-io/tutti/client"
)

// errDry ends a command that was to show its request and not to send it.
var errDry = errors.New("shown and not sent")

// dryRun is a connection that shows what would be sent, and sends nothing.
type dryRun struct{ s *session }

func (d dryRun) options() []client.Option {
	return []client.Option{client.WithHTTPClient(&http.Client{Transport: d}), client.WithAuth(client.NoAuth()), client.WithRetry(client.Retry{Attempts: 1})}
}

// RoundTrip implements http.RoundTripper.
func (d dryRun) RoundTrip(r *http.Request) (*http.Response, error) {
	var body any
	if r.Body != nil {
		defer r.Body.Close()
		text, err := content(r)
		if err != nil {
			return nil, err
		}
		body = text
	}
	if d.s.json {
		return nil, errors.Join(errDry, d.s.print(map[string]any{"method": r.Method, "url": r.URL.String(), "body": body}))
	}
	fmt.Fprintln(d.s.out, r.Method, r.URL)
	if body == nil {
		return nil, errDry
	}
	return nil, errors.Join(errDry, d.s.print(body))
}

// content is what a request carries, without its secrets; of files it is their names.
func content(r *http.Request) (any, error) {
	kind, params, _ := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if strings.HasPrefix(kind, "multipart/") {
		files := []string{}
		for parts := multipart.NewReader(r.Body, params["boundary"]); ; {
			part, err := parts.NextPart()
			if err != nil {
				return map[string]any{"resources": files}, nil
			}
			if part.FileName() != "" {
				files = append(files, part.FileName())
			}
		}
	}
	text, err := io.ReadAll(r.Body)
	if err != nil {
		return nil, err
	}
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	var body any
	if err := d.Decode(&body); err != nil {
		return string(text), nil
	}
	if object, ok := body.(map[string]any); ok && object["password"] != nil {
		object["password"] = "(not shown)"
	}
	return body, nil
}
