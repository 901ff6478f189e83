// Package conformance checks the index of the API audit in testdata. docs/conformance-api.md describes the audit.
// It also checks the tests that docs/security-tests.md lists for the threat model.
//
// Each line of an index file has three columns, separated by tabs:
//   - operation ids or grpc.MethodName, separated by commas;
//   - one behavior that the API reference states;
//   - the tests that assert it, separated by spaces, or "difference: " and a phrase of docs/guides/migration.md.
//
// Empty lines and lines that start with # are ignored.
package conformance
