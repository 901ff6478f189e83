package rest

import (
	"net/url"
	"slices"
	"strings"
	"testing"
)

func TestDeploymentWarningsFitIntoAHeader(t *testing.T) {
	long := strings.Repeat("x", 900)
	query, err := url.ParseQuery(encodeWarnings([]string{"größe & co\n", long, long, long, "last"}))
	want := []string{"größe & co\n", long, long, "2 more; run 'tutti lint' to list them"}
	if err != nil || !slices.Equal(query["warning"], want) {
		t.Errorf("got %q, %v", query, err)
	}
}
