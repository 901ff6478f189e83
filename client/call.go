package client

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
)

// Call sends a raw request to a path below /v2, such as "/process-instances/search", and returns the JSON response, or
// nil if it is empty. A nil body is omitted. Use Call in generic tools and for operations that this package lacks;
// otherwise prefer the typed methods. A path that starts with /cluster/v2/ or /tutti/v1/ is sent as it is.
//
// Authentication, retries and backpressure apply as usual. An error response is returned as an
// [*UnexpectedStatusError], which wraps a [APIError].
func (c *Client) Call(ctx context.Context, method, path string, body any, opts ...CallOption) (json.RawMessage, error) {
	reads := method == http.MethodGet || method == http.MethodPost && strings.HasSuffix(path, "/search")
	r := c.request(&operation{
		id:     method + " " + path,
		phrase: method + " " + path,
		method: method,
		path:   path,
		safe:   reads,
	}, opts)
	if !strings.HasPrefix(path, "/") {
		r.fail(fmt.Errorf("expected a path such as /topology, found %q", path))
	}
	if body != nil {
		r.json(body)
	}
	resp, err := r.bytes(ctx)
	if err != nil || len(resp) == 0 {
		return nil, err
	}
	return resp, nil
}
