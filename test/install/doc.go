// Package install tests the module as its users consume it: with `go install`, and imported by other modules. The tests
// publish the checkout to a temporary file-based module proxy and build the programs in testdata against it.
package install
