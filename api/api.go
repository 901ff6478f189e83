// Package api embeds the OpenAPI 3.0 contract of the REST API. Routes, types and validation are generated from it, and
// the server publishes it at /v2/openapi.json.
//
// Edit descriptions in prose.json, and error statuses that the upstream specification omits in error-statuses.json.
// overrides.json is a JSON merge patch with the deliberate differences from that specification. It keeps the schema
// names from which published client types are generated, keeps fields non-null that 8.9 clients require, and relaxes
// id patterns that Tutti checks only when an entity is created. `make generate` merges all three into openapi.json.
//
// tutti.json describes Tutti's own operations, below /tutti/v1. Edit it directly. It can refer to the components of
// openapi.json, which `make generate` copies into it.
package api

import _ "embed"

// OpenAPI is the contract, as JSON.
//
//go:embed openapi.json
var OpenAPI []byte

// Tutti is the OpenAPI document of Tutti's own operations, as JSON.
//
//go:embed tutti.json
var Tutti []byte
