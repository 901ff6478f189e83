package main

import (
	"context"

	"github.com/tutti-io/tutti/client"
)

func main() {
	c, _ := client.New()
	var job client.JobKey = "1"
	_ = c.UpdateUserTask(context.Background(), job, client.UserTaskUpdateRequest{})
}
