package rest

import (
	"io"
	"net/http"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// reserveForQuery reserves memory for more bytes of a query result, or returns a problem.
func reserveForQuery(reservation *memory.Reservation, bytes int) error {
	if !reservation.Fits(bytes) {
		return problemf(http.StatusBadRequest, TitleInvalidArgument,
			"the response would exceed %d MiB; request fewer items (page.limit)", reservation.MaxMessageSize()>>20)
	}
	if !reservation.Grow(bytes) {
		return resourceExhausted(
			"the memory budget for large responses is exhausted; retry shortly, or request fewer items (page.limit)")
	}
	return nil
}

func resourceExhausted(detail string) *Problem {
	return &Problem{
		Status:     http.StatusServiceUnavailable,
		Title:      TitleResourceExhausted,
		RetryAfter: time.Second,
		Detail:     detail,
	}
}

var errRequestMemory = resourceExhausted(
	"the memory budget for large requests is exhausted; nothing was executed; retry shortly")

// drainRejected discards the remainder of a rejected body, because many clients read the response only after sending it
// all.
func drainRejected(body *memory.Reader, w http.ResponseWriter, limit int64) {
	if body.Rejected {
		body.Reservation.Release()
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(bodyTimeout))
		_, _ = io.Copy(io.Discard, io.LimitReader(body.ReadCloser, limit))
	}
}

// reserveForCommand reserves memory for a command's response. A job activation can be rejected, because its jobs can be
// released. Other commands have taken effect, so their responses may exceed the budget.
func reserveForCommand(reservation *memory.Reservation, op *contract.Operation, bytes int) *Problem {
	if !activatesJobs(op.ID) {
		reservation.Overcommit()
	}
	if bytes >= memory.Step && !reservation.Grow(bytes) {
		return resourceExhausted(
			"the memory budget for large responses is exhausted; the activated jobs were released; retry shortly")
	}
	return nil
}

// responseSize returns the size of a response in bytes. For a typed result, it estimates the encoded size.
func responseSize(response *contract.Response) int {
	const jobMetadataSize = 512
	size := len(response.Body)
	switch result := response.Result.(type) {
	case *contract.CreateProcessInstanceResult:
		size += len(result.Variables)
	case *contract.JobActivationResult:
		for i := range result.Jobs {
			size += jobMetadataSize + len(result.Jobs[i].Variables) + len(result.Jobs[i].CustomHeaders)
		}
	}
	return size
}
