// Command feeldiff compares package feel with a reference engine on randomly generated expressions.
//
//	go run ./feel/internal/feeldiff -reference DIR/run.sh -n 20000 -seed 1
//
// The reference program reads JSON lines {"id", "expression", "variables"} and writes {"id", "result", "type",
// "warnings"} or {"id", "error"}. feeldiff compares values, type names and warning types, counts intended differences
// and prints the rest. It exits with status 1 if fewer than -least percent of the values agree. Without a reference it
// skips the comparison.
package main
