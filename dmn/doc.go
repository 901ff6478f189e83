// Package dmn parses DMN 1.1 to 1.5 files and evaluates their decisions with the semantics of Camunda 8.9.
//
//	model, err := dmn.Parse("dish.dmn", data)
//	vars := feel.VariablesMap{"season": feel.String("Winter"), "guests": feel.Int(4)}
//	result, err := model.Evaluate("dish", vars, nil)
//	fmt.Println(result.Output) // "Roastbeef"
//
// # Implementation
//
// [Parse] reads the XML (xml.go), compiles each decision (build.go) and indexes large decision tables (index.go). The
// result is immutable and safe for concurrent use. [Requirements.Evaluate] evaluates required decisions first and
// records a trace of inputs, matched rules and outputs (run.go).
//
// # Guarantees
//
//   - An invalid file is rejected with all of its problems and their locations. Cyclic requirements are invalid.
//   - A failed evaluation returns a [Result] with the failure and the trace so far. It does not panic.
//   - Indexing never changes a table's result.
//   - feel.Limits bound the whole evaluation, including recursion.
//
// # Differences from the standard
//
// As in Camunda 8, only basic FEEL types of results and parameters are checked, not item definitions or allowed values,
// and names with spaces need backticks. Imports are not supported. Boxed conditionals, filters, iterations, decision
// services and functions with boxed bodies are supported, although Camunda 8 rejects them.
package dmn
