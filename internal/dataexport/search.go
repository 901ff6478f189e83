// Package dataexport writes search results as CSV, and the event log of a process as CSV or XES. It reads one page of
// the REST API at a time, so it needs constant memory and sees only what the caller may read. The server and the
// command line share it.
package dataexport

import (
	"context"
	"encoding/json"
	"iter"
	"net/http"
)

// API sends a request to a path below /v2 and returns the JSON response. body is nil for GET.
type API func(ctx context.Context, method, path string, body any) (json.RawMessage, error)

// Query is a search request without its page.
type Query struct {
	Filter any `json:"filter,omitempty"`
	Sort   any `json:"sort,omitempty"`
}

// object is a JSON object in a request.
type object = map[string]any

// pageSize is the number of items per request, and the most that one $in condition takes.
const pageSize = 1000

// pages returns the pages of a search that are not empty.
func pages[T any](ctx context.Context, api API, path string, q Query) iter.Seq2[[]T, error] {
	return func(yield func([]T, error) bool) {
		request := struct {
			Query
			Page object `json:"page"`
		}{q, object{"limit": pageSize}}
		for offset := pageSize; ; offset += pageSize {
			var response struct {
				Items []T
				Page  struct{ EndCursor string }
			}
			if err := api.decode(ctx, http.MethodPost, path, request, &response); err != nil {
				yield(nil, err)
				return
			}
			if len(response.Items) == 0 || !yield(response.Items, nil) || len(response.Items) < pageSize {
				return
			}
			if cursor := response.Page.EndCursor; cursor != "" {
				request.Page["after"] = cursor
			} else { // statistics have no cursors
				request.Page["from"] = offset
			}
		}
	}
}

func (api API) decode(ctx context.Context, method, path string, body, into any) error {
	response, err := api(ctx, method, path, body)
	if err != nil {
		return err
	}
	return json.Unmarshal(response, into)
}

// ascending returns the sort order by the given fields.
func ascending(fields ...string) (order []object) {
	for _, field := range fields {
		order = append(order, object{"field": field, "order": "ASC"})
	}
	return order
}

// anyOf returns a filter for a field that does not support $in.
func anyOf(field string, keys []string) object {
	alternatives := make([]object, len(keys))
	for i, key := range keys {
		alternatives[i] = object{field: key}
	}
	return object{"$or": alternatives}
}

// groupReader reads the results of a search that is sorted by process instance, one instance after the other.
type groupReader[T interface{ instanceKey() string }] struct {
	next   func() ([]T, error, bool)
	close  func()
	unread []T
}

func newGroupReader[T interface{ instanceKey() string }](from iter.Seq2[[]T, error]) *groupReader[T] {
	r := &groupReader[T]{}
	r.next, r.close = iter.Pull2(from)
	return r
}

// each calls visit for the items of an instance. The instances must be read in the order of their keys.
func (r *groupReader[T]) each(instanceKey string, visit func(T) error) (err error) {
	for {
		if len(r.unread) == 0 {
			if r.unread, err, _ = r.next(); len(r.unread) == 0 {
				return err
			}
		}
		if r.unread[0].instanceKey() != instanceKey {
			return nil
		}
		if err := visit(r.unread[0]); err != nil {
			return err
		}
		r.unread = r.unread[1:]
	}
}
