// Package api embeds the OpenAPI 3.0 contract of the REST API. Routes, types and validation are generated from it, and
// the server publishes it at /v2/openapi.json.
//
// Edit descriptions in prose.json, and error statuses that the upstream specification omits in error-statuses.json.
// overrides.json is a JSON merge patch with the deliberate differences from that specification. It keeps the schema
// names from which published client types are generated, keeps fields non-null that 8.9 clients require, and relaxes
// id patterns that Tutti checks only when an entity is created. `make generate` merges all three into openapi.json.
package api

import _ "embed"

// OpenAPI is the contract, as JSON.
//
//go:embed openapi.json
var OpenAPI []byte
