// Package testcase runs process tests that stand in files, for people who model and do not program. Each test has a cluster of its own
// in memory (package tuttitest, which is the same for programs), with the models deployed, answers in the place of workers, and a clock that the test moves.
//
// There are two forms of files, one that is short to write, in YAML:
//
//	workers: {charge: {complete: {paid: true}}}
//	tests:
//	  - name: An order that is paid
//	    steps:
//	      - start: order
//	        variables: {amount: 50}
//	      - expect: {state: completed, path: [charge, ship]}
//
// and the JSON test cases of Camunda Process Test, as its schema for 8.9 has them, so that the tests people have run here as they are. A file
// that holds "testCases" is one of those.
//
// What holds:
//
//   - A file is read whole before anything runs: all that is wrong in it is told at once, each with its line, and nothing is ignored. A word that is not known is a mistake.
//   - A failure names the file, the line of the step, what was expected, what is, and where the instance went.
//   - Reading makes of each step a function over a play: one test while it runs. There is no other form of a test in between.
package testcase
