// Package apigen generates Go code from the OpenAPI 3.0 contract. `make generate` runs it.
//
// [Parse] reads the document into a [Node] tree that preserves order. [Build] converts that to a [Model] of operations
// and types; [AddOperations] first adds Tutti's own operations.
// [Server], [Client] and [Catalog] each turn the model into source files.
//
// Build recognizes these conventions of the API:
//   - A LongKey with x-semantic-type, or a union of such schemas, is a key: 64 bits, sent as a decimal string.
//   - A union of a plain value and an object of $operators is a filter.
//   - A union of objects in a request becomes one object with all their fields. The discriminator or the required
//     fields select the variant. A strict oneOf would reject requests that Camunda 8 accepts.
//   - All pagination schemas become one type, and an array of {field, order} is a sort order.
//   - Filters reject unknown fields even if their schema is open, because an ignored condition would widen a search or
//     a deletion.
//   - A string filter on a field named after a key type filters by that key type.
//
// An unsupported schema is an error that names the schema.
package apigen
