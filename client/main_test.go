package client_test

import (
	"context"
	"log"
	"log/slog"
	"net/http/httptest"
	"os"
	"testing"

	"github.com/tutti-io/tutti"
)

// TestMain starts an in-memory server for the examples and sets CAMUNDA_REST_ADDRESS.
func TestMain(m *testing.M) {
	cluster, err := tutti.Open(tutti.Options{Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		log.Fatal(err)
	}
	server := httptest.NewServer(cluster.Handler())
	defer server.Close()
	defer cluster.Close(context.Background())
	if err := os.Setenv("CAMUNDA_REST_ADDRESS", server.URL); err != nil {
		log.Fatal(err)
	}
	m.Run()
}
