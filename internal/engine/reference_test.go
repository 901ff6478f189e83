package engine_test

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/reference"
)

var (
	referenceFirst  = flag.Uint64("reference.first", 1, "the seed of the first model")
	referenceModels = flag.Uint64("reference.models", 400, "the number of models")
	referenceShrink = flag.Int("reference.shrink", 3, "the number of failures to shrink and show")
)

const (
	commandsPerModel   = 20
	searchBound        = 100_000 // steps that the interpreter may try for one run
	endlessSearchBound = 10_000  // the same for a run that ends in an endless loop
)

// TestReference runs random models and commands on the engine, and checks that the interpreter in package reference
// permits everything that it does. Each model runs twice: normally, and with the engine's thresholds set to 1 or 2.
// For every fifth model, the second run has three partitions.
func TestReference(t *testing.T) {
	counts := map[string]int{}
	var failed, undecided []uint64
	for seed := *referenceFirst; seed < *referenceFirst+*referenceModels; seed++ {
		c := &referenceCase{seed: seed, partitions: 1}
		err := c.check(counts)
		if err == nil {
			if c.threshold = 1 + int(seed%2); seed%5 == 0 {
				c.partitions = 3
			}
			err = c.check(counts)
		}
		if err == nil {
			continue
		}
		if errors.Is(err, reference.ErrUndecided) {
			undecided = append(undecided, seed)
			continue
		}
		if failed = append(failed, seed); len(failed) <= *referenceShrink {
			t.Logf("seed %d: %v\n%s", seed, c.shrink(err), c)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%9d %s", counts[name], name)
	}
	t.Logf("compared %d models in %d runs with %d commands; %d runs ended at an endless loop",
		*referenceModels, counts["runs"], counts["commands"], counts["endless loops"])
	if len(undecided) > 0 {
		t.Logf("%d seeds exceeded the bound of the search: %v", len(undecided), undecided)
	}
	if len(undecided) > int(*referenceModels/10_000) {
		t.Error("more than one in 10,000 seeds is undecided")
	}
	if len(failed) > 0 {
		t.Errorf("%d seeds failed: %v", len(failed), failed)
	}
}

// referenceCase is a generated model with its commands.
type referenceCase struct {
	seed       uint64
	omitted    map[int]bool // parts of the model
	commands   []string     // nil until they are generated
	threshold  int
	partitions int32
	deployment *deployment.Deploy // nil until the model is generated
}

var errInvalidModel = errors.New("invalid model")

// check runs the case and compares it with the interpreter. It adds what happened to counts.
func (c *referenceCase) check(counts map[string]int) error {
	if c.deployment == nil {
		lines, _ := referenceModel(c.seed, c.omitted)
		xml, err := modelXML(expandModelLine(strings.Join(lines, "\n")))
		if err != nil {
			return err
		}
		var rejection *engine.Rejection
		c.deployment, rejection = deployment.Prepare("", []*deployment.File{{Name: "p.bpmn", Content: []byte(xml)}})
		if rejection != nil {
			return fmt.Errorf("%w: %w", errInvalidModel, rejection)
		}
	}
	r, err := newReferenceRun(c.deployment, c.threshold, c.partitions)
	if err != nil {
		return err
	}
	if c.commands == nil {
		g := &commandGenerator{Rand: rand.New(rand.NewPCG(c.seed, 2)), run: r}
		for n := 0; n < commandsPerModel && err == nil; n++ {
			err = r.execute(g.next())
		}
	}
	for n := 0; n < len(c.commands) && err == nil; n++ {
		err = r.execute(c.commands[n])
	}
	c.commands = r.commands
	r.count(counts)
	if err == nil && r.isEndless {
		err = reference.Check(r.processes, clockStart, r.exchanges, endlessSearchBound)
		if errors.Is(err, reference.ErrUndecided) { // tokens that multiply permit too many orders
			counts["undecided endless loops"]++
			err = reference.Check(r.processes, clockStart, r.exchanges[:len(r.exchanges)-1], searchBound)
		}
	} else if err == nil {
		err = reference.Check(r.processes, clockStart, r.exchanges, searchBound)
	}
	if err == nil && !r.isEndless {
		for _, p := range r.partitions {
			r.checkInvariants(p)
		}
		if r.violations != nil {
			err = fmt.Errorf("violated invariants: %v", r.violations)
		}
	}
	if err != nil {
		return labeledError{err, r.labels}
	}
	return nil
}

// labeledError shows the keys in an error as labels.
type labeledError struct {
	error
	labels map[int64]string
}

func (e labeledError) Error() string { return nameKeys(e.error.Error(), e.labels) }

func (e labeledError) Unwrap() error { return e.error }

// shrink removes commands and parts of the model for as long as the case fails, and returns its last error.
func (c *referenceCase) shrink(err error) error {
	_, parts := referenceModel(c.seed, nil)
	for isSmaller := true; isSmaller; {
		isSmaller = false
		try := func(candidate referenceCase) {
			next := candidate.check(map[string]int{})
			if next != nil && !errors.Is(next, errInvalidModel) && !errors.Is(next, reference.ErrUndecided) {
				*c, err, isSmaller = candidate, next, true
			}
		}
		for n := len(c.commands) - 1; n >= 0; n-- {
			if candidate := *c; n < len(c.commands) {
				candidate.commands = slices.Delete(slices.Clone(c.commands), n, n+1)
				try(candidate)
			}
		}
		for part := range parts {
			if candidate := *c; !c.omitted[part] {
				candidate.omitted, candidate.deployment = map[int]bool{part: true}, nil
				maps.Copy(candidate.omitted, c.omitted)
				try(candidate)
			}
		}
	}
	return err
}

// String returns the case in the format of the rule files.
func (c *referenceCase) String() string {
	lines, _ := referenceModel(c.seed, c.omitted)
	text := "| " + strings.Join(lines, "\n| ") + "\n" + strings.Join(c.commands, "\n")
	if c.threshold > 0 {
		return fmt.Sprintf("# thresholds: %d; partitions: %d\n%s", c.threshold, c.partitions, text)
	}
	return text
}

// count adds the accepted commands, the ended instances and the incidents of a run to counts.
func (r *referenceRun) count(counts map[string]int) {
	counts["runs"]++
	counts["commands"] += len(r.exchanges)
	if r.isEndless {
		counts["endless loops"]++
	}
	for _, x := range r.exchanges {
		if x.Rejected {
			counts["command rejected"]++
		} else {
			counts["command "+x.Command.Name]++
		}
	}
	for _, i := range r.ended {
		name := "element " + i.el.Type.String()
		if i.el.Type.IsEvent() {
			name += " " + i.el.Event.String()
		}
		if i.el.Type == bpmn.StartEvent && i.el.Scope.Type == bpmn.EventSubProcess {
			name += " in an event sub-process"
		}
		if !i.el.Interrupting && (i.el.Type == bpmn.BoundaryEvent || i.el.Type == bpmn.StartEvent) {
			name += ", non-interrupting"
		}
		counts[name]++
	}
	for name, count := range r.features {
		counts[name] += count
	}
}
