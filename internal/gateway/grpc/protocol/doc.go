// Package protocol contains the Go code generated from api/gateway.proto.
package protocol
