// Package scale measures clusters of server processes on a local PostgreSQL. Run it with make bench-cluster, on Linux.
// make bench-quotas measures how well quotas isolate tenants.
package scale
