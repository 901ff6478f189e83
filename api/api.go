// Package api holds the contract: the REST API of the cluster as one OpenAPI 3.0 document, which is where its routes, types
// and checks are generated from (tools/apigen) and what the server hands out at /v2/openapi.json.
//
// openapi.json is assembled from the structure of the API and the sentences in prose.json; answers.json lists the
// failures that are answered and that the API's publisher left out of it:
//
//	go run ./tools/apigen/cmd/assemble
package api

import _ "embed"

// OpenAPI is the contract, as JSON.
//
//go:embed openapi.json
var OpenAPI []byte
