package engine

import (
	"fmt"
	"testing"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// files counts the files that a partition keeps.
func files(w *world) (n int) {
	w.part(1).tx().Inspect(func(e state.Entry) {
		if _, ok := e.Value.(*state.Resource); ok {
			n++
		}
	})
	return n
}

// TestFilesGoWithTheirDefinitions deletes definitions: the file of two goes with the second, that of a running instance with the instance.
func TestFilesGoWithTheirDefinitions(t *testing.T) {
	w := newWorld(1)
	deploy := func(name, text string) []int64 {
		t.Helper()
		xml, err := modelXML(text)
		if err != nil {
			t.Fatal(err)
		}
		d, refused, err := w.deploy(&File{Name: name, Content: []byte(xml)})
		if refused != nil || err != nil {
			t.Fatal(refused, err)
		}
		var keys []int64
		for _, p := range d.Processes {
			keys = append(keys, p.Key)
		}
		return keys
	}
	two := deploy("two.bpmn", "process a\nstart as -> end ae\nprocess b\nstart bs -> end be")
	running := deploy("running.bpmn", "process c\nstart cs -> service ct type=t -> end ce")
	w.send(1, &CreateInstance{ProcessID: "c", Version: -1})
	for i, step := range []struct {
		cmd  Command
		left int
	}{
		{&DeleteResource{Key: two[0]}, 2},
		{&DeleteResource{Key: two[1]}, 1},
		{&DeleteResource{Key: running[0]}, 1},
		{&CancelInstance{Key: w.live()[0]}, 0},
	} {
		w.send(1, step.cmd)
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		if left := files(w); left != step.left {
			t.Errorf("step %d: %d files are left, want %d", i, left, step.left)
		}
	}
	if len(w.broken) > 0 {
		t.Error(w.broken)
	}
}

func TestAFullCacheDropsOne(t *testing.T) {
	cache := map[string]int{}
	for i := range maxCachedModels + 10 {
		makeRoom(cache)
		cache[fmt.Sprint(i)] = i
	}
	if len(cache) != maxCachedModels {
		t.Errorf("%d are left of %d", len(cache), maxCachedModels)
	}
}
