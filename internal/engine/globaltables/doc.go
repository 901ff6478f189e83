// Package globaltables implements the commands that change identity data, cluster variables and global task listeners.
// Every partition has a copy of these tables. Partition 1 validates a change and replicates the resulting rows. It
// responds once all partitions have applied them, so any later command sees the change.
package globaltables
