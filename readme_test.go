package tutti_test

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestREADMEGoSnippets checks that each Go block is an excerpt of a tested file. test/cli runs the shell blocks.
func TestREADMEGoSnippets(t *testing.T) {
	readme, err := os.ReadFile("README.md")
	if err != nil {
		t.Fatal(err)
	}
	blocks := regexp.MustCompile("(?s)(?:<!-- file: (\\S+) -->\n)?```go\n(.*?)```").FindAllStringSubmatch(string(readme),
		-1)
	if len(blocks) == 0 {
		t.Error("the README has no Go example")
	}
	for _, block := range blocks {
		if source, err := os.ReadFile(block[1]); err != nil || !strings.Contains(string(source), block[2]) {
			t.Errorf("this block is not an excerpt of the file %q named above it (%v):\n%s", block[1], err, block[2])
		}
	}
}
