package rest

import (
	"io"
	"net/http"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// claimAnswer claims the memory for an answer with more values of so many bytes.
func claimAnswer(room *memory.Claim, bytes int) error {
	if !room.Fits(bytes) {
		return problemf(http.StatusBadRequest, TitleInvalidArgument,
			"the answer would have more than %d MiB; ask for fewer items at once (page.limit)", room.Longest()>>20)
	}
	if !room.Grow(bytes) {
		return crowded("other large answers take the memory there is for them; try again in a moment, or ask for fewer items at once (page.limit)")
	}
	return nil
}

func crowded(detail string) *Problem {
	return &Problem{Status: http.StatusServiceUnavailable, Title: TitleResourceExhausted, RetryAfter: time.Second, Detail: detail}
}

var crowdedBody = crowded("other large requests take the memory there is for them, and nothing of this one was executed; send it again in a moment")

// end lets what is left of a body that was refused go by, as a client reads no answer before it has sent everything.
func end(body *memory.Reader, w http.ResponseWriter, limit int64) {
	if body.Refused {
		body.Claim.Release()
		_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(bodyTimeout))
		_, _ = io.Copy(io.Discard, io.LimitReader(body.ReadCloser, limit))
	}
}

// claimResult claims the memory for what an operation returned that is no search: these do so while they read. Jobs for a worker are refused where there is none,
// as others can have them; what a command has done is told all the same.
func claimResult(room *memory.Claim, op *contract.Operation, bytes int) *Problem {
	if !lends(op.ID) {
		room.Owe()
	}
	if bytes >= memory.Step && !room.Grow(bytes) {
		return crowded("other large answers take the memory there is for them, and the jobs of this one are free again; try again in a moment")
	}
	return nil
}
