package bpmn

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
)

// TestRestoreIndexes simulates an older parser that indexed elements and flows in reverse order.
func TestRestoreIndexes(t *testing.T) {
	files, _ := filepath.Glob("../examples/*.bpmn")
	more, _ := filepath.Glob("testdata/models/*.bpmn")
	processes := 0
	for _, file := range append(files, more...) {
		content, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		d, err := Parse(file, content, Options{SkipValidation: true})
		if err != nil {
			continue // intentionally invalid
		}
		for _, p := range d.Processes {
			processes++
			before := p.IndexTable()
			slices.Reverse(before.Elements[1:])
			slices.Reverse(before.Flows)
			if err := p.RestoreIndexes(before); err != nil {
				t.Fatal(err)
			}
			if after := p.IndexTable(); !reflect.DeepEqual(before, after) {
				t.Errorf("%s: wanted\n%v, got\n%v", p.ID, before, after)
			}
			for i, e := range p.Elements {
				if e.Index != i {
					t.Errorf("%s: %s has number %d at place %d", p.ID, e.ID, e.Index, i)
				}
			}
			before.Elements = append(before.Elements, "gone")
			if err := p.RestoreIndexes(before); err == nil {
				t.Errorf("%s: no error for a missing element", p.ID)
			}
		}
	}
	if processes == 0 {
		t.Error("no process was looked at")
	}
}
