// Package upgrade keeps a data folder of each released version, and a test that opens them with the present one.
//
// Each archive under testdata holds a folder that was closed while an instance of waiting.bpmn waited at everything that it can wait at,
// another had finished, and a message was kept for later. The test opens it, finds all of that, and brings the instance to its end.
//
//	go test ./test/upgrade -make 0.1    writes testdata/0.1.zip with the present version
//
// A release adds its folder and never changes those of others: whoever changes what lies on disk has to read what lies there. Before the
// first release there is one, "next", which is recreated when the storage format changes. The archives under
// testdata/unsupported have formats that must be refused.
package upgrade
