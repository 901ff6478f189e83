// Package reference is a naive interpreter for BPMN, against which the tests check the engine. Only tests import it.
//
// It follows Camunda's public documentation and shares only the parser and FEEL with the engine. A comment that starts
// with "Tutti:" marks a deliberate difference or addition, which docs/behaviour.md, docs/suspension.md or the rule
// files in ../testdata/rules state.
//
// BPMN leaves the order of concurrent steps open, so the interpreter does not compute one result. [Check] takes what
// the engine did and searches for an order of the interpreter's steps that does the same.
package reference
