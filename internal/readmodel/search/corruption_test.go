package search

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// The test corrupts pages that Open does not read. Once a search reads them, Store.Err must report the corruption.
func TestSearchReportsCorruptionToTheStore(t *testing.T) {
	requireSQLite(t)
	dir := t.TempDir()
	s, err := projection.Open(projection.Options{Dir: dir})
	if err != nil {
		t.Fatal(err)
	}
	value := []byte(`"` + strings.Repeat("text", 500) + `"`)
	var all []record.Record
	for key := int64(1); key <= 4000; key++ {
		all = append(all, &record.Variable{Key: key, Name: "x", Value: value, ProcessInstance: key, ScopeKey: key})
	}
	if err := s.Feed(projection.Batch{Partition: 1, Position: 1, Records: all}); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "read.db")
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for page := 4096; page+4096 <= len(content); page += 4096 { // overwrite the header of every page with values
		if bytes.Contains(content[page:page+4096], value[:1000]) {
			copy(content[page:], bytes.Repeat([]byte{0xff}, 64))
		}
	}
	if err := os.WriteFile(file, content, 0o600); err != nil {
		t.Fatal(err)
	}
	if s, err = projection.Open(projection.Options{Dir: dir}); err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Err(); err != nil {
		t.Fatal("unexpected error before the first search:", err)
	}
	_, err = NewReader(s, time.Minute).For(FullAccess()).Variables(context.Background(), Query{Page: Page{Limit: 4000}})
	if !errors.Is(err, projection.ErrDamaged) || !errors.Is(s.Err(), projection.ErrDamaged) {
		t.Errorf("a search of damaged pages gave %v, and the store reports %v", err, s.Err())
	}
}
