package bench

import (
	"context"
	"errors"
	"io"
	"strconv"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"

	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
)

// grpcClient implements apiClient for the gRPC API.
type grpcClient struct {
	conn    *grpc.ClientConn
	gateway protocol.GatewayClient
}

// dialGRPC connects to a gateway without TLS and checks that it responds.
func dialGRPC(ctx context.Context, address string) (apiClient, error) {
	conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		return nil, err
	}
	c := &grpcClient{conn, protocol.NewGatewayClient(conn)}
	if err := call(ctx, c.gateway.Topology, &protocol.TopologyRequest{}); err != nil {
		c.close()
		return nil, err
	}
	return c, nil
}

func (c *grpcClient) close() { _ = c.conn.Close() }

// call invokes a unary method and discards its response.
func call[Request, Response any](
	ctx context.Context, method func(context.Context, Request, ...grpc.CallOption) (Response, error), request Request,
) error {
	ctx, cancel := context.WithTimeout(ctx, responseTimeout)
	defer cancel()
	_, err := method(ctx, request)
	return translateBackpressure(err)
}

func translateBackpressure(err error) error {
	if status.Code(err) == codes.ResourceExhausted {
		return errBackpressure
	}
	return err
}

func (c *grpcClient) createInstance(ctx context.Context, definition, variables []byte) error {
	key, err := strconv.ParseInt(trimQuotes(definition), 10, 64)
	if err != nil {
		return err
	}
	return call(ctx, c.gateway.CreateProcessInstance,
		&protocol.CreateProcessInstanceRequest{ProcessDefinitionKey: key, Variables: string(variables)})
}

func (c *grpcClient) activateJobs(ctx context.Context, jobType string) (jobs []job, err error) {
	stream, err := c.gateway.ActivateJobs(ctx, &protocol.ActivateJobsRequest{
		Type: jobType, Worker: "bench", Timeout: jobTimeout.Milliseconds(),
		MaxJobsToActivate: jobsPerActivation, RequestTimeout: longPoll.Milliseconds(),
	})
	for err == nil {
		var response *protocol.ActivateJobsResponse
		response, err = stream.Recv()
		for _, j := range response.GetJobs() {
			order, _ := scanValue([]byte(j.Variables), "orderId")
			jobs = append(jobs, job{strconv.FormatInt(j.Key, 10), j.ElementId, trimQuotes(order)})
		}
	}
	if errors.Is(err, io.EOF) {
		return jobs, nil
	}
	return jobs, translateBackpressure(err)
}

func (c *grpcClient) completeJob(ctx context.Context, key, variables string) error {
	number, err := strconv.ParseInt(key, 10, 64)
	if err != nil {
		return err
	}
	return call(ctx, c.gateway.CompleteJob, &protocol.CompleteJobRequest{JobKey: number, Variables: variables})
}

func (c *grpcClient) publishMessage(ctx context.Context, name, correlationKey string) error {
	return call(ctx, c.gateway.PublishMessage, &protocol.PublishMessageRequest{
		Name: name, CorrelationKey: correlationKey, TimeToLive: messageTTL.Milliseconds(), Variables: messageVariables,
	})
}
