// Package testcase runs process tests written as files, for "tutti test". Each test gets an in-memory cluster from
// package tuttitest, with mock workers and a controllable clock.
//
// It reads two formats. One is YAML:
//
//	workers: {charge: {complete: {paid: true}}}
//	tests:
//	  - name: A paid order
//	    steps:
//	      - start: order
//	        variables: {amount: 50}
//	      - expect: {state: completed, path: [charge, ship]}
//
// The other is the JSON format of Camunda Process Test 8.9, recognized by its "testCases" field.
//
// Read validates the whole file and reports all problems with line numbers; unknown fields are errors. Each readX
// function parses one kind of step into a closure, which Run later calls with the test's execution.
package testcase
