package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"

	"github.com/tutti-io/tutti"
)

func main() {
	cluster, err := tutti.Open(tutti.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer cluster.Close(context.Background())
	server := httptest.NewServer(cluster.Handler())
	defer server.Close()
	answer, err := http.Get(server.URL + "/v2/topology")
	if err != nil {
		log.Fatal(err)
	}
	defer answer.Body.Close()
	topology, err := io.ReadAll(answer.Body)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(answer.Status, string(topology))
}
