// Package crash kills real server processes under load and checks that no acknowledged command is lost.
//
// Each round runs a mixed workload, kills the server with SIGKILL, restarts it on the same data directory, and compares
// its state with a ledger of acknowledged commands. A command without a response may or may not have taken effect.
// Cluster tests also inject network and database faults, wipe the disks of killed nodes and check linearizability.
//
// The tests need the build tag "integration". The flags in crash_test.go set their length.
package crash
