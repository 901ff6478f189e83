package grpc

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/internal/gateway/local"
	"github.com/tutti-io/tutti/internal/gateway/memory"
)

func TestOneCallerCannotTakeAllCalls(t *testing.T) {
	identify := http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		*local.CallerResultFrom(r.Context()), _, _ = strings.Cut(r.Header.Get("Authorization"), "/")
	})
	d := newAdmission(&Gateway{handler: identify, memory: memory.Process}, nil)
	with := func(token string) context.Context {
		return metadata.NewIncomingContext(t.Context(), metadata.Pairs("authorization", token))
	}
	var release func()
	for range maxCalls / 2 {
		var err error
		if release, err = d.admit(with("bo/1")); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := d.admit(with("bo/2")); status.Code(err) != codes.ResourceExhausted {
		t.Errorf("another token of the same caller gets %v", err)
	}
	release()
	for _, token := range []string{"bo/2", "ada/1"} {
		if _, err := d.admit(with(token)); err != nil {
			t.Errorf("%s gets %v", token, err)
		}
	}
}
