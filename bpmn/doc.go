// Package bpmn parses and validates BPMN 2.0 files with Camunda 8's zeebe extension elements.
//
//	defs, err := bpmn.Parse("order.bpmn", data, bpmn.Options{})
//
// In the result, references are resolved to pointers, expressions are compiled and timers are validated. A [Process] is
// immutable and safe for concurrent use. Each element and flow has an Index that an engine can store instead of its ID.
// An invalid file yields an *[InvalidError] that lists all problems with their locations.
//
// # Parsing stages
//
//   - xml.go reads the file into a bounded tree of nodes.
//   - build.go creates each process's elements and flows.
//   - attributes.go, event.go and timer.go read attributes and extensions.
//   - validate.go, structure.go and loops.go validate the result.
//
// Every stage continues after a problem, so that one run reports them all.
//
// # Differences from the XML
//
// A multi-instance activity becomes a MultiInstanceBody, which owns the flows and boundary events, with the activity as
// its Inner. A sub-process with triggeredByEvent becomes an EventSubProcess. An ad-hoc sub-process contains an
// AdHocInnerInstance, the scope of each activated element. Non-executable processes, diagrams, lanes, data objects and
// unknown extensions are ignored.
//
// The package does not execute or write models, and does not resolve references to other deployed resources.
package bpmn
