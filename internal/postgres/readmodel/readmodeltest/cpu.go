package readmodeltest

import (
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
)

// ServerCPU returns a function that reports the CPU time of a server's processes so far, without its own queries. The
// server must run on this machine, under Linux.
func ServerCPU(t testing.TB, url string) func() time.Duration {
	pool, byProcess := Pool(t, url), map[int]time.Duration{}
	return func() (total time.Duration) {
		rows, _ := pool.Query(t.Context(), "SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid()")
		processes, err := pgx.CollectRows(rows, pgx.RowTo[int])
		if err != nil {
			t.Error(err)
		}
		for _, pid := range processes {
			var used time.Duration
			stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/schedstat", pid)) // fails if the process has just ended
			if _, err := fmt.Sscan(string(stat), &used); err == nil {
				byProcess[pid] = used
			}
		}
		for _, used := range byProcess {
			total += used
		}
		if total == 0 {
			t.Error("cannot read the CPU time of PostgreSQL's processes")
		}
		return total
	}
}
