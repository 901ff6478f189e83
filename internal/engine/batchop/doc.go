// Package batchop implements batch operations, which apply one command to many entities. The cluster finds the items
// with a search and adds them page by page. Partition 1 stores them and sends a bounded number at a time to the
// partitions that own them. An operation has its own step queue, so it shares time with process instances and survives
// a restart.
package batchop
