// Package deployment deploys and deletes processes, decisions, forms and other resources. Partition 1 assigns keys and
// versions, and responds once all other partitions have stored the result.
package deployment
