// Package release builds the release artifacts: archives, deb and rpm packages, container images, the Helm chart and a
// software bill of materials (SBOM). It needs only Go and git; `make release` runs it.
//
// Artifacts are reproducible. The same commit and Go version produce the same bytes, because all timestamps are the
// commit time and file order and ownership are fixed. Signing is left to the publisher.
package release
