// Package release packs what people install: archives, packages for Debian and Red Hat and their kin, container images, and beside them
// the checksums and a list of what is inside (SBOM). It needs Go and git, no other tool and no daemon; `make release` runs it.
//
// The same commit and the same Go make the same bytes, wherever and whenever: every time in a file is the commit's, files stand in a fixed
// order and belong to nobody in particular. So whoever doubts a published file makes it again and compares SHA256SUMS.
//
// It packs bytes that it is given and knows nothing of the server. What goes along with the binary stands in the folder packaging. Files are
// not signed here: keys are not a matter of the source.
package release
