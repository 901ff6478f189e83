package cluster

import (
	"context"
	"fmt"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// rpc is the name of a call between nodes, with the types of its request and response.
type rpc[Request, Response any] string

// none is an empty request, response or result.
type none struct{}

// The calls between nodes.
const (
	callPing     rpc[none, none]                                 = "Ping"
	callProbe    rpc[none, none]                                 = "Probe"
	callRefresh  rpc[none, none]                                 = "Refresh"
	callHandOver rpc[database.Lease, []uint64]                   = "HandOver"
	callExecute  rpc[commandRequest, commandResponse]            = "Execute"
	callActivate rpc[activationRequest, commandResponse]         = "Activate"
	callJobHint  rpc[engine.JobQueue, none]                      = "JobHint"
	callDeliver  rpc[deliveryRequest, none]                      = "Deliver"
	callFlush    rpc[projection.Positions, none]                 = "Flush"
	callChanges  rpc[projection.Positions, projection.ChangeSet] = "Changes"
	callTimers   rpc[[]int64, []Timer]                           = "Timers"
	callRollups  rpc[[]int64, none]                              = "Rollups"
)

// envelope wraps a request. A node's id lasts for one session, and a node learns ids only from its own session. A call
// with the right id therefore cannot come from a history that a database failover has lost.
type envelope[Request any] struct {
	From, To int64
	Request  Request
}

// send calls another node. The error is partition.ErrStopped if the node has certainly not handled the request.
func (name rpc[Request, Response]) send(ctx context.Context, to *peer, request Request) (response Response, _ error) {
	if to.isRemoved.Load() {
		return response, partition.ErrStopped
	}
	body, err := wireEncoder.Marshal(envelope[Request]{to.m.id, to.id, request})
	if err != nil {
		return response, err
	}
	body, wasSent, err := to.m.transport.Call(ctx, to.address, string(name), body)
	switch {
	case !wasSent:
		if ctx.Err() != context.Canceled && to.failedAt.Swap(new(time.Now())) == nil && to.m.ended.Err() == nil {
			to.m.c.opts.Logger.Warn("Cannot reach another node.", "address", to.address, "error", err)
		}
		return response, partition.ErrStopped
	case err != nil:
		return response, fmt.Errorf("the call to the node at %s failed: %w", to.address, err)
	case len(body) == 0:
		return response, partition.ErrStopped
	}
	to.failedAt.Store(nil)
	err = wireDecoder.Unmarshal(body, &response)
	return response, err
}

// sendWithinLease is send with the lease duration as a time limit.
func (name rpc[Request, Response]) sendWithinLease(ctx context.Context, to *peer, request Request) (Response, error) {
	ctx, cancel := context.WithTimeout(ctx, to.m.opts.Lease)
	defer cancel()
	return name.send(ctx, to, request)
}

// serve decodes a request, passes it to handle and encodes the response.
func (rpc[Request, Response]) serve(
	ctx context.Context, call envelope[cbor.RawMessage],
	handle func(ctx context.Context, from int64, request Request) (Response, error),
) ([]byte, error) {
	var request Request
	if err := wireDecoder.Unmarshal(call.Request, &request); err != nil {
		return nil, err
	}
	response, err := handle(ctx, call.From, request)
	if err != nil {
		return nil, err
	}
	return wireEncoder.Marshal(response)
}

// handleCall serves a call from another node. An empty response means that the call is for another session.
func (m *member) handleCall(ctx context.Context, method string, body []byte) ([]byte, error) {
	var call envelope[cbor.RawMessage]
	if err := wireDecoder.Unmarshal(body, &call); err != nil || call.To != m.id || m.ended.Err() != nil {
		return nil, err
	}
	switch method {
	case string(callPing):
		return wireEncoder.Marshal(none{})
	case string(callProbe):
		return callProbe.serve(ctx, call, m.handleProbe)
	case string(callRefresh):
		return callRefresh.serve(ctx, call, func(ctx context.Context, _ int64, _ none) (none, error) {
			return none{}, m.refresh(ctx)
		})
	case string(callHandOver):
		return callHandOver.serve(ctx, call, m.handleHandOver)
	case string(callExecute):
		return callExecute.serve(ctx, call, m.handleExecute)
	case string(callActivate):
		return callActivate.serve(ctx, call, m.c.jobs.handleActivate)
	case string(callJobHint):
		return callJobHint.serve(ctx, call, m.c.jobs.handleHint)
	case string(callDeliver):
		return callDeliver.serve(ctx, call, m.handleDeliver)
	case string(callFlush):
		return callFlush.serve(ctx, call, m.visibility.handleFlush)
	case string(callChanges):
		return callChanges.serve(ctx, call, m.handleChanges)
	case string(callTimers):
		return callTimers.serve(ctx, call, m.handleTimers)
	case string(callRollups):
		return callRollups.serve(ctx, call, m.handleRollups)
	}
	return nil, fmt.Errorf("this version does not know the call %q", method)
}
