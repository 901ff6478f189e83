// Package protocol is the gRPC API's description in api/gateway.proto as Go code.
package protocol

//go:generate go run ../../../../tools/apigen/cmd/protocol ../../../../api/gateway.proto
