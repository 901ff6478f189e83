package grpc

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"runtime/debug"
	"strings"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/tap"
	"google.golang.org/protobuf/proto"

	"github.com/tutti-io/tutti/internal/gateway/grpc/protocol"
	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// unreservedSize is the message size in bytes up to which no memory is reserved.
const unreservedSize = 16 << 10

// transportStream is the part of grpc-go's stream that reads a message header and body separately. It allows a
// per-method size limit and a memory reservation before the body is read; grpc-go itself has only one global limit.
type transportStream interface {
	ReadMessageHeader(header []byte) error
	Read(n int) (mem.BufferSlice, error)
	RecvCompress() string
}

// limitedStream is a call whose request is read within size, time and memory limits.
type limitedStream struct {
	grpc.ServerStream
	limit       int           // maximum message size in bytes
	timeout     time.Duration // for receiving the message
	reservation *memory.Reservation
}

// serviceDesc returns the gateway service with every method registered as a stream, because grpc-go lets only stream
// handlers read their own messages.
func (s *Server) serviceDesc(o Options) *grpc.ServiceDesc {
	d := protocol.Gateway_ServiceDesc
	streams := make([]grpc.StreamDesc, 0, len(d.Streams)+len(d.Methods))
	for _, method := range d.Streams {
		streams = append(streams, grpc.StreamDesc{
			StreamName:    method.StreamName,
			ServerStreams: true,
			Handler:       s.wrapHandler(method.StreamName, maxActivationRequest, o.ReceiveTimeout, method.Handler),
		})
	}
	for _, method := range d.Methods {
		limit := o.MaxMessage
		if strings.HasPrefix(method.MethodName, "Deploy") {
			limit = o.MaxDeployment
		}
		streams = append(streams, grpc.StreamDesc{
			StreamName: method.MethodName,
			Handler: s.wrapHandler(method.MethodName, int(limit), o.ReceiveTimeout,
				func(gateway any, in grpc.ServerStream) error {
					response, err := method.Handler(gateway, in.Context(), in.RecvMsg, nil)
					if err != nil {
						return err
					}
					return in.SendMsg(response)
				}),
		})
	}
	d.Methods, d.Streams = nil, streams
	return &d
}

// wrapHandler admits a call before its message is read, applies the limits and counts the result.
func (s *Server) wrapHandler(
	method string, limit int, timeout time.Duration, handler grpc.StreamHandler,
) grpc.StreamHandler {
	return func(gateway any, stream grpc.ServerStream) (err error) {
		defer func() {
			if cause := recover(); cause != nil { // grpc-go does not recover, so the process would exit
				slog.Error("A gRPC handler panicked.", "method", method, "panic", cause, "stack", string(debug.Stack()))
				err = status.Error(codes.Internal, "the server failed to handle the call; see the server log")
			}
			s.countCall(method, err)
		}()
		release, err := s.admission.admit(stream.Context())
		if err != nil {
			return err
		}
		defer release()
		in := &limitedStream{stream, limit, timeout, s.admission.gateway.memory.Reserve()}
		defer in.reservation.Release()
		return handler(gateway, in)
	}
}

type cancelKey struct{}

// tap makes a call's context cancelable, so that a blocked read can be interrupted. It also limits concurrent health
// and reflection calls.
func (d *admission) tap(ctx context.Context, call *tap.Info) (context.Context, error) {
	ctx, cancel := context.WithCancel(ctx)
	if !strings.HasPrefix(call.FullMethodName, "/"+protocol.Gateway_ServiceDesc.ServiceName+"/") {
		if err := d.admitAuxiliary(ctx); err != nil {
			cancel()
			return ctx, err
		}
	}
	return context.WithValue(ctx, cancelKey{}, cancel), nil
}

// RecvMsg reads the call's single request message.
func (a *limitedStream) RecvMsg(m any) error {
	from, ok := grpc.ServerTransportStreamFromContext(a.Context()).(transportStream)
	cancel, cancelable := a.Context().Value(cancelKey{}).(context.CancelFunc)
	if !ok || !cancelable {
		return status.Error(codes.Internal, "the message cannot be read")
	}
	timer := time.AfterFunc(a.timeout, cancel)
	data, err := a.read(from)
	if !timer.Stop() {
		return status.Errorf(codes.DeadlineExceeded, "the message was not received within %v; nothing was executed",
			a.timeout)
	}
	if err != nil {
		if errors.Is(err, io.EOF) {
			return status.Error(codes.InvalidArgument, "expected a message, found the end of the call")
		}
		return err
	}
	defer data.Free()
	if err := proto.Unmarshal(data.ReadOnlyData(), m.(proto.Message)); err != nil {
		return status.Errorf(codes.InvalidArgument, "the message cannot be read: %v", err)
	}
	return nil
}

func (a *limitedStream) read(from transportStream) (mem.Buffer, error) {
	var header [5]byte // compression flag and length
	if err := from.ReadMessageHeader(header[:]); err != nil {
		return nil, err
	}
	length := int64(binary.BigEndian.Uint32(header[1:]))
	if length > int64(a.limit) {
		return nil, a.tooLarge()
	}
	if length > unreservedSize && !a.reservation.Grow(int(length)) {
		return nil, memoryExhausted()
	}
	data, err := from.Read(int(length))
	if err != nil {
		return nil, err
	}
	defer data.Free()
	if header[0] == 0 {
		return data.MaterializeToBuffer(mem.DefaultBufferPool()), nil
	}
	compressor := encoding.GetCompressor(from.RecvCompress())
	if compressor == nil {
		return nil, status.Errorf(codes.InvalidArgument,
			"the message is compressed, but the grpc-encoding header names no supported encoding: %q", from.RecvCompress())
	}
	return a.decompress(compressor, data)
}

// decompress inflates a message and reserves memory as the output grows.
func (a *limitedStream) decompress(compressor encoding.Compressor, data mem.BufferSlice) (mem.Buffer, error) {
	from, err := compressor.Decompress(data.Reader())
	var out bytes.Buffer
	for err == nil {
		var n int64
		n, err = io.CopyN(&out, from, unreservedSize)
		switch {
		case out.Len() > a.limit:
			return nil, a.tooLarge()
		case out.Len() > unreservedSize && !a.reservation.Grow(int(n)):
			return nil, memoryExhausted()
		}
	}
	if !errors.Is(err, io.EOF) {
		return nil, status.Errorf(codes.InvalidArgument, "the message cannot be decompressed: %v", err)
	}
	return mem.SliceBuffer(out.Bytes()), nil
}

func (a *limitedStream) tooLarge() error {
	return status.Errorf(codes.ResourceExhausted,
		"the message exceeds this method's limit of %d bytes; send a smaller request", a.limit)
}

func memoryExhausted() error {
	return status.Error(codes.ResourceExhausted,
		"the memory budget for large messages is exhausted; nothing was executed; retry shortly")
}
