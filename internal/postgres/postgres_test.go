package postgres

import (
	"strings"
	"testing"
)

func TestErrorsDoNotContainThePassword(t *testing.T) {
	for _, url := range []string{
		"postgres://tutti:hunter2@127.0.0.1:1/tutti",
		"postgres://tutti@127.0.0.1:1/tutti?password=hunter2",
		"postgres://tutti:hunter2@127.0.0.1:port/tutti",
		"postgres://tutti:1/hunter2@127.0.0.1:1/tutti",
		"postgres://tutti:x@hunter2@127.0.0.1:1/tutti",
		"postgres://tutti:hunter2%zz@127.0.0.1:1/tutti",
		"postgres://tutti@127.0.0.1:1/tutti?password=hunter2&sslmode=maybe",
		"postgres://tutti@127.0.0.1:1/tutti&password=hunter2",
		"mysql://tutti:hunter2@127.0.0.1:1/tutti",
	} {
		db, err := Open(Options{URL: url})
		if err == nil {
			_, err = db.Migrate(t.Context())
			db.Close()
		}
		if err == nil || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: %v", url, err)
		}
	}
}
