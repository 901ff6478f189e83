// Package install is where this repository is seen from outside: its tests install the binary as `go install` does, and build programs
// that import the module's packages, each in a module of its own that knows nothing of this checkout.
//
// To do so they make a release of the files as they are: a folder that serves them as the one version there is, in the form that the go
// tool takes from a module proxy. What works here works with the next tag. What else is needed comes from the module cache, or from
// wherever this machine's go tool gets its modules.
//
// The programs in testdata are the first ones that a user writes. The package has no code of its own to import.
package install
