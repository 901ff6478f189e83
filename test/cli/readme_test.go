//go:build integration

package cli

import (
	"os"
	"testing"
)

func TestREADMECommands(t *testing.T) {
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	newPageRunner(t, buildBinary(t)).runPage(t, "../README.md", string(readme))
}
