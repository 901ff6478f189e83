package main

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestPackIsReproducibleAndCompareListsDifferences(t *testing.T) {
	dir := fstest.MapFS{"index.html": {Data: []byte("<p>one</p>")}, "assets/a.js": {Data: []byte("a()")}}
	first, err := pack(dir)
	if err != nil {
		t.Fatal(err)
	}
	second, _ := pack(dir)
	if string(first) != string(second) || compare(first, second) != nil {
		t.Error("the same files made two archives")
	}
	delete(dir, "assets/a.js")
	dir["index.html"] = &fstest.MapFile{Data: []byte("<p>two</p>")}
	changed, _ := pack(dir)
	err = compare(first, changed)
	if err == nil || !strings.Contains(err.Error(), "index.html differs") ||
		!strings.Contains(err.Error(), "assets/a.js is no longer built") {
		t.Errorf("got %v", err)
	}
}
