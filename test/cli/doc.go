// Package cli builds the tutti binary and runs the commands in the documentation with it.
// The tests need the build tag "integration".
package cli
