// Package feel parses and evaluates FEEL, the expression language of DMN and executable BPMN. Values, types and warning
// types match Camunda 8.9.
//
//	e, err := feel.Parse(`if amount > 100 then "manual" else "automatic"`)
//	v, warnings, err := e.Evaluate(feel.VariablesMap{"amount": feel.Int(120)}, nil)
//	fmt.Println(v) // "manual"
//
// # Implementation
//
// [Parse] builds a syntax tree and compiles it into Go closures; compile.go has a worked example. An [Expression] is
// immutable and safe for concurrent use. Variables are looked up on first use, and values from [FromJSON] are decoded
// lazily. Numbers are 34-digit decimals; those that fit 64 bits need no allocation.
//
// # Guarantees
//
//   - A missing variable, wrong type or division by zero yields null and a [Warning]. The only evaluation errors are
//     [LimitError], [AssertError] and [EvaluationError].
//   - An expression can access only its variables, built-in functions and host functions. External (Java) functions
//     parse but fail when called.
//   - Evaluation is deterministic if the [Environment] sets the time, zone and seed.
//   - Evaluation of untrusted input stays within [Limits] and does not panic.
//
// # Differences from the DMN standard
//
// This package follows Camunda 8 where it departs from the standard. For example, lists and single values are not
// converted implicitly, names with spaces need backticks, and number literals have no exponent.
package feel
