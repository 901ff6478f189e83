package postgres

import (
	"crypto/sha256"
	"fmt"
	"testing"
)

// Existing databases are migrated only if the version rises, and a new column of the read model changes the script too.
func TestSchemaChangesRaiseTheVersion(t *testing.T) {
	const want = "version 4: 0877659bec42ad41"
	if got := fmt.Sprintf("version %d: %.8x", SchemaVersion, sha256.Sum256([]byte(MigrationScript()))); got != want {
		t.Errorf("the script is %q, not %q: increment SchemaVersion and update this test", got, want)
	}
}
