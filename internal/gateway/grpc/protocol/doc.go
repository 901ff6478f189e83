// Package protocol is the gRPC API's description in api/gateway.proto as Go code.
package protocol
