// Package api embeds the OpenAPI 3.0 contract of the REST API. Routes, types and validation are generated from it, and
// the server publishes it at /v2/openapi.json.
//
// Edit descriptions in prose.json, and error statuses that the upstream specification omits in error-statuses.json.
// `make generate` merges both into openapi.json.
package api

import _ "embed"

// OpenAPI is the contract, as JSON.
//
//go:embed openapi.json
var OpenAPI []byte
