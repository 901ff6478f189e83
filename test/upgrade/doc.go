// Package upgrade tests that data directories of earlier versions still open.
//
// Each archive in testdata holds an instance that waits at every kind of wait state, a finished instance and a buffered
// message. The test completes the instance. Archives in testdata/unsupported must be refused.
//
//	go test ./test/upgrade -make 0.1   # writes testdata/0.1.zip
//
// Archives of releases never change. The archive "next" is recreated when the unreleased storage format changes.
package upgrade
