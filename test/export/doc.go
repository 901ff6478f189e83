// Package export tests the exporters of the built binary against an Apache Kafka broker, and measures their cost. The
// tests need the build tag integration, Java, and the libraries that "make test-servers" installs.
package export
