package client_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/client"
)

func TestRawCall(t *testing.T) {
	c, err := client.New()
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	resp, err := c.Call(t.Context(), http.MethodPost, "/process-definitions/search",
		map[string]any{"page": map[string]int{"limit": 1}})
	if err != nil || !strings.Contains(string(resp), `"items"`) {
		t.Errorf("%s, %v, want a page", resp, err)
	}
	var failure *client.APIError
	if _, err := c.Call(t.Context(), http.MethodGet, "/process-instances/17", nil); !errors.Is(err, client.ErrNotFound) ||
		!errors.As(err, &failure) {
		t.Errorf("%v, want ErrNotFound", err)
	}
	if _, err := c.Call(t.Context(), http.MethodGet, "topology", nil); err == nil ||
		!strings.Contains(err.Error(), "/topology") {
		t.Errorf("%v, want that the path is explained", err)
	}
}
