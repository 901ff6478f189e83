package local

import "context"

// ToolCall describes the MCP tool call that causes an in-process request. It is passed in the context, so that network
// clients cannot forge it.
type ToolCall struct {
	Name            string
	StartDefinition int64 // for a process tool, the only process definition that its message may start
}

type toolCallKey struct{}

// WithToolCall returns a context for the requests of a tool call.
func WithToolCall(ctx context.Context, call ToolCall) context.Context {
	return context.WithValue(ctx, toolCallKey{}, call)
}

// ToolCallFrom returns the tool call of a request's context, or the zero value.
func ToolCallFrom(ctx context.Context) ToolCall {
	call, _ := ctx.Value(toolCallKey{}).(ToolCall)
	return call
}
