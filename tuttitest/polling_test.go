package tuttitest

import (
	"context"
	"net/http"
	"testing"
	"time"
)

func TestCanceledPollIsNotRepeated(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	New(t).pollJobs(ctx, nil, time.Hour, func() *response {
		if ctx.Err() != nil {
			t.Fatal("polled again after cancellation")
		}
		cancel()
		empty := &response{status: http.StatusOK}
		empty.body.WriteString(`{"jobs":[]}`)
		return empty
	})
}
