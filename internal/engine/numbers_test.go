package engine

import (
	"slices"
	"testing"
)

// TestInstancesOutliveTheParser starts an instance under a parser that numbers elements and flows in the opposite order, and lets it go on
// under the present one.
func TestInstancesOutliveTheParser(t *testing.T) {
	xml, err := modelXML(`process p
start s -> service a type=a -> parallel f
f -> service b type=b -> parallel j
f -> service c type=c -> j
j -> end e`)
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(1)
	file := &File{Name: "p.bpmn", Content: []byte(xml)}
	deploy, refused := Prepare("", []*File{file})
	if refused != nil {
		t.Fatal(refused)
	}
	process := file.processes.Processes[0]
	otherwise := process.IndexTable()
	slices.Reverse(otherwise.Elements[1:])
	slices.Reverse(otherwise.Flows)
	if err := process.RestoreIndexes(otherwise); err != nil {
		t.Fatal(err)
	}
	w.send(1, deploy, &CreateInstance{ProcessID: "p", Version: -1})
	for _, job := range []string{"a", "b", "c"} {
		w.part(1).e.Forget() // as after a start
		id := w.send(1, &ActivateJobs{Type: job, Timeout: 1000, Max: 1})[0]
		jobs := w.replies[id].value.(*Activated).Jobs
		if len(jobs) != 1 {
			t.Fatalf("%d jobs of type %s, want 1", len(jobs), job)
		}
		w.send(1, &CompleteJob{Key: jobs[0].Key})
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
	}
	if live := w.live(); len(live) > 0 || len(w.broken) > 0 {
		t.Errorf("instances %v have not ended; %v", live, w.broken)
	}
}
