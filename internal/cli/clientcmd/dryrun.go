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

// errDryRun stops a command after --dry-run has printed its first request.
var errDryRun = errors.New("dry run: request not sent")

// dryRunTransport is an http.RoundTripper that prints requests instead of sending them.
type dryRunTransport struct{ s *session }

func (d dryRunTransport) options() []client.Option {
	return []client.Option{client.WithHTTPClient(&http.Client{Transport: d}), client.WithAuth(client.NoAuth()),
		client.WithRetry(client.Retry{Attempts: 1})}
}

// RoundTrip implements http.RoundTripper.
func (d dryRunTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	var body any
	if r.Body != nil {
		defer r.Body.Close()
		text, err := printableBody(r)
		if err != nil {
			return nil, err
		}
		body = text
	}
	if d.s.json {
		return nil, errors.Join(errDryRun,
			d.s.printJSON(map[string]any{"method": r.Method, "url": r.URL.String(), "body": body}))
	}
	fmt.Fprintln(d.s.out, r.Method, r.URL)
	if body == nil {
		return nil, errDryRun
	}
	return nil, errors.Join(errDryRun, d.s.printJSON(body))
}

// printableBody returns the request body with the password redacted. For an upload it returns the file names.
func printableBody(r *http.Request) (any, error) {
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
		object["password"] = "(redacted)"
	}
	return body, nil
}
