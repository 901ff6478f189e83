package analytics

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/storage/codec"
)

// Execution is an element instance of a finished process instance.
type Execution struct {
	ElementID, Type string
	Flows           string // the space-separated IDs of the sequence flows taken
	Scope           int64  // 0 at the top level
	Duration        int64  // milliseconds until it completed or was terminated
	IsTerminated    bool
}

const multiInstanceBody = "MULTI_INSTANCE_BODY"

// Path counts the elements and sequence flows of an instance. Both are sorted, so the order of execution is irrelevant.
type Path struct {
	steps       []step
	flows       []flowCount
	hasUserTask bool
}

// step counts the executions of an element. A multi-instance activity counts once per iteration.
type step struct {
	elementID  string
	executions int64
	repeats    int64 // the executions after the first in the same scope, not counting iterations
	isEnd      bool  // an end event at the top level
}

type flowCount struct {
	id    string
	count int64
}

// Fields implements codec.Fields.
func (p *Path) Fields(c *codec.Codec) {
	codec.Slice(c, &p.steps, func(c *codec.Codec, s *step) {
		c.String(&s.elementID)
		c.Int64(&s.executions)
		c.Int64(&s.repeats)
		c.Bool(&s.isEnd)
	})
	codec.Slice(c, &p.flows, func(c *codec.Codec, f *flowCount) {
		c.String(&f.id)
		c.Int64(&f.count)
	})
	c.Bool(&p.hasUserTask)
}

// set replaces the path with that of the executions, which it sorts. It returns their durations, encoded as in
// Instance.durations.
func (p *Path) set(executions []Execution) []int64 {
	slices.SortFunc(executions, func(a, b Execution) int {
		return cmp.Or(strings.Compare(a.ElementID, b.ElementID), cmp.Compare(a.Scope, b.Scope))
	})
	*p = Path{steps: p.steps[:0], flows: p.flows[:0]}
	durations := make([]int64, 0, len(executions))
	isMultiInstance := false
	for n, e := range executions {
		if n == 0 || e.ElementID != executions[n-1].ElementID {
			p.steps = append(p.steps, step{elementID: e.ElementID, isEnd: e.Type == "END_EVENT" && e.Scope == 0})
			isMultiInstance = e.Type == multiInstanceBody // a body has an older scope than its iterations
		} else if e.Scope == executions[n-1].Scope && isMultiInstance == (e.Type == multiInstanceBody) {
			p.steps[len(p.steps)-1].repeats++
		}
		for id := range strings.FieldsSeq(e.Flows) {
			p.addFlow(id)
		}
		if e.Type == multiInstanceBody {
			continue
		}
		p.hasUserTask = p.hasUserTask || e.Type == "USER_TASK"
		p.steps[len(p.steps)-1].executions++
		if e.IsTerminated {
			e.Duration = ^e.Duration
		}
		durations = append(durations, e.Duration)
	}
	return durations
}

func (p *Path) addFlow(id string) {
	at, found := slices.BinarySearchFunc(p.flows, id, func(f flowCount, id string) int { return cmp.Compare(f.id, id) })
	if !found {
		p.flows = slices.Insert(p.flows, at, flowCount{id: id})
	}
	p.flows[at].count++
}

// variant returns the set of sequence flows taken, and a short ID for it.
func (p *Path) variant() (id string, flows []string) {
	flows = make([]string, len(p.flows))
	for n, f := range p.flows {
		flows[n] = f.id
	}
	hash := sha256.Sum256([]byte(strings.Join(flows, " ")))
	return hex.EncodeToString(hash[:8]), flows
}

// HasElement returns the test whether an instance of the rollup reached a matching element.
func (r *Rollup) HasElement(matches func(id string) bool) (func(*Instance) bool, error) {
	return r.hasPath(func(p *Path) bool {
		return slices.ContainsFunc(p.steps, func(s step) bool { return matches(s.elementID) })
	})
}

// hasPath returns the test whether an instance of the rollup has a matching path.
func (r *Rollup) hasPath(matches func(*Path) bool) (func(*Instance) bool, error) {
	isMatch := make([]bool, len(r.paths))
	for n, encoded := range r.paths {
		var p Path
		if err := codec.Decode(encoded, &p); err != nil {
			return nil, err
		}
		isMatch[n] = matches(&p)
	}
	return func(i *Instance) bool { return isMatch[i.path] }, nil
}

// CountOutcomes counts the matching instances in which an element completed, and those in which it was terminated. It
// can call add several times for one element.
func (r *Rollup) CountOutcomes(
	matches func(*Instance) bool, add func(elementID string, completed, terminated int64),
) error {
	paths, counts := make([]Path, len(r.paths)), make([][][2]int64, len(r.paths))
	for n, encoded := range r.paths {
		if err := codec.Decode(encoded, &paths[n]); err != nil {
			return err
		}
		counts[n] = make([][2]int64, len(paths[n].steps))
	}
	err := r.each(func(i *Instance) error {
		if !matches(i) {
			return nil
		}
		durations := i.durations
		for n, s := range paths[i.path].steps {
			if uint64(s.executions) > uint64(len(durations)) {
				return errCorrupt
			}
			var completed, terminated int64
			for _, duration := range durations[:s.executions] {
				if duration >= 0 {
					completed = 1
				} else {
					terminated = 1
				}
			}
			counts[i.path][n][0] += completed
			counts[i.path][n][1] += terminated
			durations = durations[s.executions:]
		}
		return nil
	})
	for p, path := range paths {
		for n, c := range counts[p] {
			if c != [2]int64{} {
				add(path.steps[n].elementID, c[0], c[1])
			}
		}
	}
	return err
}
