package main

import (
	"context"
	"errors"
	"fmt"
	"log"

	"github.com/tutti-io/tutti/client"
)

func main() {
	ctx := context.Background()
	c, err := client.New() // address and authentication from the environment
	if err != nil {
		log.Fatal(err)
	}
	defer c.Close()
	err = c.UpdateUserTask(ctx, client.UserTaskKey("2251799999999999"), client.UserTaskUpdateRequest{})
	var e *client.UpdateUserTaskError
	if errors.As(err, &e) && errors.Is(err, client.ErrNotFound) {
		fmt.Println(e.Status, e.Problem.Title, e)
	}
}
