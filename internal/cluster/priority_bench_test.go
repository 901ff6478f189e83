package cluster

import (
	"fmt"
	"log/slog"
	"os"
	"runtime/pprof"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// BenchmarkActivateByPriority reports the median time that the engine needs to activate ten jobs, with a small and a
// large backlog of ten priorities. TUTTI_MANY sets the large size. Ten jobs are created before each activation:
//
//   - waiting: they join the backlog, so old jobs are activated, which a large backlog must read from disk.
//   - urgent: they overtake the backlog.
//   - leased: the whole backlog is leased, and so skipped.
func BenchmarkActivateByPriority(b *testing.B) {
	many, _ := strconv.Atoi(os.Getenv("TUTTI_MANY"))
	small, large := newJobBacklog(b, 1000), newJobBacklog(b, max(many, 10_000))
	sizes := []string{"small", "large"}
	compare := func(name string, lowestPriority int) {
		const rounds = 3000
		var times [2][]time.Duration
		for range rounds { // alternating exposes both to the same noise
			for i, backlog := range []*jobBacklog{small, large} {
				backlog.add(10, lowestPriority)
				pprof.SetGoroutineLabels(pprof.WithLabels(b.Context(), pprof.Labels("case", name+"-"+sizes[i]))) // for -tagfocus
				reply, took := backlog.execute(&engine.ActivateJobs{Type: "work", Timeout: 1, Max: 10})
				pprof.SetGoroutineLabels(b.Context())
				if n := len(reply.(*engine.Activated).Jobs); n != 10 {
					b.Fatalf("activated %d jobs, want 10", n)
				}
				times[i] = append(times[i], took)
			}
		}
		for i, size := range sizes {
			slices.Sort(times[i])
			b.ReportMetric(float64(times[i][rounds/2].Microseconds()), "µs/"+name+"-"+size)
		}
	}
	compare("waiting", 0)
	compare("urgent", 10)
	small.leaseAll()
	large.leaseAll()
	compare("leased", 0)
}

// jobBacklog is an engine on a journal on disk, without a read model.
type jobBacklog struct {
	b       *testing.B
	journal *journal.Journal
	engine  *engine.Engine
}

func newJobBacklog(b *testing.B, jobs int) *jobBacklog {
	j, err := journal.Open(journal.Options{Dir: b.TempDir(), Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = j.Close() })
	content, err := os.ReadFile("testdata/one-task.bpmn")
	if err != nil {
		b.Fatal(err)
	}
	model := strings.Replace(string(content), "<zeebe:taskDefinition",
		`<zeebe:jobPriorityDefinition priority="=n"/><zeebe:taskDefinition`, 1)
	deploy, rejection := deployment.Prepare("", []*deployment.File{{Name: "p.bpmn", Content: []byte(model)}})
	if rejection != nil || model == string(content) {
		b.Fatal("cannot add a priority to the model: ", rejection)
	}
	backlog := &jobBacklog{b, j, commands.NewEngine(engine.Options{Partition: 1})}
	backlog.execute(deploy)
	for range jobs / 250 {
		backlog.add(250, 0)
	}
	return backlog
}

// execute runs commands in one batch. It returns the first response and the time without the commit.
func (l *jobBacklog) execute(cmds ...engine.Command) (any, time.Duration) {
	batch, began := l.journal.Begin(), time.Now()
	tx := l.engine.Begin(state.NewTx(batch, 1), 1)
	for _, cmd := range cmds {
		tx.Process(cmd, engine.Call{Request: 1})
	}
	out := tx.End()
	took := time.Since(began)
	err := batch.Apply(1, out.Position, 1, nil)
	if err == nil {
		err = batch.Wait()
	}
	if err != nil || out.Replies[0].Rejection != nil {
		l.b.Fatal(err, out.Replies[0].Rejection)
	}
	return out.Replies[0].Value, took
}

func (l *jobBacklog) add(jobs, lowestPriority int) {
	cmds := make([]engine.Command, jobs)
	for i := range cmds {
		cmds[i] = &engine.CreateInstance{ProcessID: "one-task", Variables: fmt.Appendf(nil, `{"n":%d}`, lowestPriority+i%10)}
	}
	l.execute(cmds...)
}

// leaseAll leases all waiting jobs and makes them activatable again.
func (l *jobBacklog) leaseAll() {
	var from *engine.JobCursor
	for {
		reply, _ := l.execute(&engine.ActivateJobs{Type: "work", Timeout: 1, Max: 1000, WithLease: true, From: from})
		jobs := reply.(*engine.Activated).Jobs
		if len(jobs) == 0 {
			return
		}
		l.execute(&engine.ReturnJobs{Jobs: jobs})
		next := state.PositionOf(jobs[len(jobs)-1].Job).Next()
		from = &next
	}
}
