// Package scale measures clusters of server processes on a local PostgreSQL. Run it with make bench-cluster, on Linux.
package scale
