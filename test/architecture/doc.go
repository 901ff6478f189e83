// Package architecture tests structural rules that golangci-lint cannot express:
//   - Imports follow the layers in layers_test.go.
//   - The engine has no clock, I/O, randomness or concurrency, so a seed reproduces any simulation.
//   - Every query of the read model goes through the caller's authorizations.
//   - No hand-written internal type has more than 80 methods.
//   - Links and test names in the documentation resolve.
package architecture
