package mcp

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// Request limits.
const (
	maxBodySize = 4 << 20 // bytes; the same as the REST API's default
	bodyTimeout = 30 * time.Second
)

var errMemoryExhausted = errors.New(
	"the memory budget for large requests is exhausted; nothing was executed; retry shortly")

// limitRequests applies size, time and memory limits and rejects JSON-RPC batches. All responses of a batch would be in
// memory together, and newer MCP versions have removed batching.
func limitRequests(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost {
			next.ServeHTTP(w, r)
			return
		}
		reservation := memory.Process.Reserve()
		defer reservation.Release()
		r = r.WithContext(reservation.Attach(r.Context()))
		control := http.NewResponseController(w)
		_ = control.SetReadDeadline(time.Now().Add(bodyTimeout)) // best effort: not every transport has deadlines
		body, err := io.ReadAll(http.MaxBytesReader(w, &memory.Reader{
			ReadCloser:   r.Body,
			Reservation:  reservation,
			ExhaustedErr: errMemoryExhausted,
		}, maxBodySize))
		_ = control.SetReadDeadline(time.Time{})
		var tooLarge *http.MaxBytesError
		switch {
		case errors.As(err, &tooLarge):
			writeRPCError(w, http.StatusRequestEntityTooLarge,
				fmt.Sprintf("the request exceeds the limit of %d bytes; send a smaller request", maxBodySize))
		case errors.Is(err, errMemoryExhausted):
			_ = control.SetReadDeadline(time.Now().Add(bodyTimeout))
			// Many clients read the response only after sending the whole body.
			_, _ = io.Copy(io.Discard, io.LimitReader(r.Body, maxBodySize))
			w.Header().Set("Retry-After", "1")
			writeRPCError(w, http.StatusServiceUnavailable, err.Error())
		case err != nil:
			writeRPCError(w, http.StatusBadRequest, "the request could not be read completely: "+err.Error())
		case bytes.HasPrefix(bytes.TrimLeft(body, " \t\r\n"), []byte("[")):
			writeRPCError(w, http.StatusBadRequest, "JSON-RPC batches are not supported; send one call per request")
		default:
			r.Body = io.NopCloser(bytes.NewReader(body))
			next.ServeHTTP(w, r)
		}
	})
}

// writeRPCError sends a JSON-RPC error without a request ID.
func writeRPCError(w http.ResponseWriter, status int, message string) {
	const invalidRequest = -32600
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(map[string]any{
		"jsonrpc": "2.0",
		"id":      nil,
		"error":   map[string]any{"code": invalidRequest, "message": message},
	})
}
