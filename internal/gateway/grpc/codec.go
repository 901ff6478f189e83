package grpc

import (
	"runtime"

	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"

	"github.com/tutti-io/tutti/internal/gateway/memory"
)

// budgetedCodec reserves memory for large responses. grpc-go buffers a response until the client reads it, which can be
// after the handler has returned.
type budgetedCodec struct {
	encoding.CodecV2
	memory *memory.Budget
}

func newBudgetedCodec(b *memory.Budget) *budgetedCodec {
	return &budgetedCodec{encoding.GetCodecV2(proto.Name), b}
}

// Marshal implements encoding.CodecV2.
func (l *budgetedCodec) Marshal(message any) (mem.BufferSlice, error) {
	data, err := l.CodecV2.Marshal(message)
	if err != nil || data.Len() < memory.Step {
		return data, err
	}
	defer data.Free()
	reservation := l.memory.Reserve()
	reservation.Overcommit() // the command has already been executed
	reservation.Grow(data.Len())
	bytes := data.Materialize()
	// grpc-go does not free the buffers of a broken connection.
	runtime.AddCleanup(&bytes, (*memory.Reservation).Release, reservation)
	return mem.BufferSlice{mem.NewBuffer(&bytes, releasingPool{reservation})}, nil
}

// releasingPool releases a reservation when grpc-go frees the message buffer.
type releasingPool struct{ reservation *memory.Reservation }

// Get implements mem.BufferPool.
func (releasingPool) Get(length int) *[]byte { return new(make([]byte, length)) }

// Put implements mem.BufferPool.
func (g releasingPool) Put(*[]byte) { g.reservation.Release() }
