package rest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/cluster/maintenance"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/gateway/contract"
	"github.com/tutti-io/tutti/internal/storage/backup"
)

// isClusterOperation reports whether op manages the cluster instead of executing a command on a partition.
func isClusterOperation(op *contract.Operation) bool {
	return strings.HasPrefix(op.Path, "/cluster/v2/") || strings.HasPrefix(op.Path, "/backups/") ||
		strings.HasPrefix(op.Path, "/exporting")
}

// backupController returns a controller whose backups are empty files in dir. If proceed is set, they wait for it.
func backupController(t *testing.T, c *cluster.Cluster, dir string, proceed <-chan struct{}) *maintenance.Controller {
	return newController(t, maintenance.Options{SetRecovering: c.SetRecovering}, dir,
		func(ctx context.Context, _ io.Writer) error {
			if proceed != nil {
				select {
				case <-proceed:
				case <-ctx.Done():
				}
			}
			return nil
		})
}

func newController(
	t *testing.T, o maintenance.Options, dir string, write func(context.Context, io.Writer) error,
) *maintenance.Controller {
	var err error
	o.Partitions, o.Logger = func() int32 { return 1 }, slog.New(slog.DiscardHandler)
	if o.Backups, err = backup.OpenRepository(backup.Options{
		Dir: dir, WriteArchive: write, Spare: func() uint64 { return 1 << 40 }, Partitions: o.Partitions, Logger: o.Logger,
	}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(o.Backups.Close)
	c := maintenance.New(o)
	t.Cleanup(c.Close)
	return c
}

// awaitText repeats a GET request until its response contains part.
func (s *testServer) awaitText(path, part string) {
	s.t.Helper()
	for tick, end := time.Tick(5*time.Millisecond), time.Now().Add(time.Minute); ; <-tick {
		got := s.send("GET", path, "")
		if strings.Contains(got.String(), part) {
			return
		}
		if time.Now().After(end) {
			s.t.Fatalf("%s: got %v, want %s", path, got, part)
		}
	}
}

// forBothBases runs a test below /v2 and below /cluster/v2. below replaces ~ in a script with the base.
func forBothBases(t *testing.T, test func(t *testing.T, below func(script string) string)) {
	for name, base := range map[string]string{"tenant": "", "cluster": "/cluster/v2"} {
		t.Run(name, func(t *testing.T) { test(t, strings.NewReplacer("~", base).Replace) })
	}
}

func TestBackupOperations(t *testing.T) {
	forBothBases(t, func(t *testing.T, below func(string) string) {
		s, dir, proceed := open(t, cluster.Options{}, APIOptions{}), t.TempDir(), make(chan struct{})
		s.runScript(below(`
			POST ~/backups/runtime {} -> 400 tutti.backup.dir
			GET ~/backups/runtime/state -> 403 tutti.backup.dir
			POST ~/backups/history {"backupId":1} -> 403 tutti.backup.dir`))
		controller := backupController(t, s.cluster, dir, proceed)
		s = s.withOptions(APIOptions{Maintenance: controller})
		s.runScript(below(`
			POST ~/backups/history {"backupId":17} -> 202 "scheduledSnapshots":["backup-17.tar"]
			POST ~/backups/history {"backupId":17} -> 409 ALREADY_EXISTS
			GET ~/backups/runtime/17 -> 404
			POST ~/backups/runtime {"backupId":17} -> 202 "backupId":17
			POST ~/backups/runtime {"backupId":17} -> 409
			POST ~/backups/runtime {"backupId":16} -> 409
			POST ~/backups/runtime {"backupId":20} -> 202
			POST ~/backups/history {"backupId":3} -> 202
			GET ~/backups/runtime/17 -> 200 IN_PROGRESS
			GET ~/backups/runtime/state -> 200 "backupStates":[]
			DELETE ~/backups/runtime/17 -> 503 in progress
			DELETE ~/backups/history/17 -> 503 in progress`))
		close(proceed)
		for _, path := range []string{"runtime/17", "history/17", "runtime/20", "history/3"} {
			s.awaitText(below("~/backups/"+path), "COMPLETED")
		}
		s.runScript(below(`
			GET ~/backups/runtime -> 200 [{"backupId":20
			GET ~/backups/runtime?prefix=1* -> 200 [{"backupId":17
			GET /backups/history -> 200 [{"backupId":3
			GET /cluster/v2/backups/history -> 200 [{"backupId":17
			GET ~/backups/history?prefix=3*&verbose=false -> 200 "snapshotName":"backup-3.tar","startTime":"2
			GET ~/backups/history?prefix=2* -> 200 []
			GET ~/backups/runtime?prefix=1 -> 400 prefix
			GET ~/backups/runtime/17 -> 200 "partitionId":1,"snapshotId":"backup-17.tar","state":"COMPLETED"
			POST ~/backups/runtime {"backupId":0} -> 400 backupId
			POST ~/backups/history {} -> 400 backupId
			GET ~/backups/runtime/state -> 200 "checkpointId":20
			DELETE ~/backups/runtime/state -> 204
			GET ~/backups/runtime/state -> 200 "backupStates":[]
			POST ~/backups/runtime/state/sync -> 200 "checkpointId":20`))
		if err := os.Remove(filepath.Join(dir, "backup-20.json")); err != nil {
			t.Fatal(err)
		}
		s.runScript(below(`
			POST ~/backups/runtime/state/sync -> 200 "checkpointId":17
			DELETE ~/backups/runtime/17 -> 204
			DELETE ~/backups/runtime/17 -> 204
			GET ~/backups/history/17 -> 200 COMPLETED
			DELETE ~/backups/history/17 -> 204
			DELETE ~/backups/history/17 -> 404
			GET ~/backups/history/17 -> 404`))
		if _, err := os.Stat(filepath.Join(dir, "backup-17.tar")); err == nil {
			t.Error("the archive exists after both parts were deleted")
		}
		controller.Backups().Close()
		s.runScript(below(`
			POST ~/backups/runtime {} -> 503 shutting down
			POST ~/backups/history {"backupId":1} -> 503 shutting down`))
	})
}

func TestUnknownPhysicalTenantParameter(t *testing.T) {
	s := open(t, cluster.Options{}, APIOptions{})
	for _, op := range contract.Operations {
		if strings.HasSuffix(op.ID, "AsClusterAdmin") {
			body := ""
			if op.RequestType != "" {
				body = cmp.Or(sampleRequests[op.ID].body, "{}")
			}
			s.runScript(op.Method + " " + placeholder.ReplaceAllString(op.Path, "1") +
				"?mode=RECOVERING&physicalTenantId=other " + body + " -> 404 physical tenant")
		}
	}
	s.runScript(`
		POST /cluster/v2/restore {"overrides":{"other":{}}} -> 404 physical tenant
		POST /cluster/v2/restore?physicalTenantId=default {"overrides":{"default":{}}} -> 400 overrides
		PATCH /cluster/v2/mode?mode=PROCESSING&physicalTenantId= -> 200
		PATCH /cluster/v2/mode?mode=PROCESSING&physicalTenantId=default -> 200 "plannedChanges":[]`)
}

func TestExportingStatus(t *testing.T) {
	forBothBases(t, func(t *testing.T, below func(string) string) {
		open(t, cluster.Options{}, APIOptions{}).runScript(below(`
			POST ~/exporting/pause?soft=true -> 204
			GET ~/exporting -> 200 "SOFT_PAUSED"
			POST ~/exporting/pause -> 204
			GET ~/exporting -> 200 "PAUSED"
			POST /cluster-variables/global {"name":"size","value":1} -> 200
			POST /cluster-variables/search {} -> 200 "totalItems":1
			POST ~/exporting/resume -> 204
			GET ~/exporting -> 200 "EXPORTING"`))
	})
}

func TestRecoveringModeStopsTimers(t *testing.T) {
	var now atomic.Int64
	now.Store(1_900_000_000_000)
	s := open(t, cluster.Options{Now: now.Load}, APIOptions{})
	s.sendAs("POST", "/deployments", formContentType+"; boundary=b", strings.NewReader(
		"--b\r\nContent-Disposition: form-data; name=resources; filename=p.bpmn\r\n\r\n"+
			`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" targetNamespace="n">
			<process id="p" isExecutable="true"><startEvent id="s"/><sequenceFlow id="f" sourceRef="s" targetRef="t"/>
			<intermediateCatchEvent id="t"><timerEventDefinition><timeDuration>PT1H</timeDuration>
			</timerEventDefinition></intermediateCatchEvent></process></definitions>`+"\r\n--b--\r\n"))
	s.runScript(`
		PATCH /mode?mode=RECOVERING&dryRun=true -> 200 ModeChangeOperation
		POST /process-instances {"processDefinitionId":"p"} -> 200
		PATCH /mode?mode=RECOVERING -> 200 "changeId":"1"`)
	now.Add(2 * time.Hour.Milliseconds())
	s.runScript(`
		POST /process-instances {"processDefinitionId":"p"} -> 503 RECOVERING
		POST /jobs/activation {"type":"t","timeout":1,"maxJobsToActivate":1} -> 503 RECOVERING
		POST /process-instances/search {} -> 200 "state":"ACTIVE"
		GET /topology -> 200 "state":"recovering"
		GET /cluster/v2/status -> 200 DEGRADED
		PATCH /mode?mode=PROCESSING -> 200 "changeId":"2"
		POST /process-instances/search {} -> 200 "state":"COMPLETED"`)
}

func TestRestorePermissionAllowsModeChange(t *testing.T) {
	s := openProtected(t)
	s.as("ada").must("POST", "/users", `{"username":"bo","password":"secret"}`)
	s.grant(identity.Ref{Type: identity.TypeUser, ID: "bo"}, contract.ResourceTypeBackup, "*", "RESTORE")
	s.as("bo").runScript(`
		PATCH /mode?mode=RECOVERING -> 200
		PATCH /cluster/v2/mode?mode=PROCESSING -> 200
		POST /cluster/v2/rebalance {} -> 403`)
}

// TestRestoreRequests covers the selection and the status. The server command's tests replace real data.
func TestRestoreRequests(t *testing.T) {
	forBothBases(t, func(t *testing.T, below func(string) string) {
		s := openNode(t, cluster.Options{Dir: t.TempDir()}, APIOptions{}) // this controller needs a data directory
		running, finish := context.WithCancel(t.Context())
		defer finish()
		s = s.withOptions(APIOptions{Maintenance: newController(t, maintenance.Options{
			Dir: t.TempDir(), SetRecovering: s.cluster.SetRecovering,
			Reopen: func(replace func(int64) error) error {
				<-running.Done()
				return replace(0)
			},
		}, t.TempDir(), s.cluster.Backup)})
		for _, id := range []string{"1", "2"} {
			s.must("POST", "/backups/runtime", `{"backupId":`+id+`}`)
			s.awaitText("/backups/runtime/"+id, "COMPLETED")
		}
		first := s.must("GET", "/backups/runtime/1", "").text("details", 0, "createdAt")
		s.runScript(below(`
			POST ~/restore {"backupIds":[1]} -> 409 RECOVERING
			PATCH ~/mode?mode=RECOVERING -> 200
			POST ~/restore {"backupIds":[3]} -> 404
			POST ~/restore {"backupIds":[0]} -> 400
			POST ~/restore {"backupIds":[1,2]} -> 400
			POST ~/restore {"backupIds":[1],"from":"2020-01-01T00:00:00Z"} -> 400
			POST ~/restore {"from":"2021-01-01T00:00:00Z","to":"2020-01-01T00:00:00Z"} -> 400
			POST ~/restore {"from":"2999-01-01T00:00:00Z"} -> 404
			POST ~/restore?dryRun=true {"from":"` + first + `"} -> 202 "backupIds":[2]
			POST ~/restore?dryRun=true {"to":"` + first + `"} -> 202 "backupIds":[1]
			POST /cluster/v2/restore?dryRun=true {"overrides":{"default":{"backupIds":[1]}}} -> 202 "backupIds":[1]
			GET /restore -> 404
			POST ~/restore {"backupIds":[1]} -> 202 "changeId":"2"
			GET /restore -> 200 IN_PROGRESS
			POST ~/restore {"backupIds":[1]} -> 409 is running
			PATCH /cluster/v2/mode?mode=PROCESSING -> 409 is running
			PATCH /mode?mode=PROCESSING -> 400 is running`))
		finish()
		s.awaitText("/restore", "no restore is running")
		s.runScript(`GET /topology -> 200 "lastCompletedChangeId":"2"`)
	})
}

func TestClusterStatusAndRebalance(t *testing.T) {
	s := open(t, cluster.Options{Partitions: 2}, APIOptions{})
	s.runScript(`
		GET /cluster/v2/topology -> 200 "partitionsCount":2,"physicalTenantId":"default"
		GET /cluster/v2/rebalance -> 200 "runningRebalance":null,"state":"BALANCED"
		POST /cluster/v2/rebalance?dryRun=true -> 202 "lastCompletedRebalance":null
		POST /cluster/v2/rebalance?dryRun=true -> 202 "dryRun":true,"partitions":[{"currentLeader":"
		POST /cluster/v2/rebalance?dryRun=true -> 202 "partitionId":2,"physicalTenantId":"default","progress":"PENDING"
		POST /cluster/v2/rebalance {"replicationTimeout":"30s"} -> 400 replicationTimeout
		POST /cluster/v2/rebalance {"leaderWaitTimeout":"-PT1S"} -> 400 leaderWaitTimeout
		POST /cluster/v2/rebalance {"maxTransferAttempts":0} -> 400 maxTransferAttempts
		POST /cluster/v2/rebalance {"replicationTimeout":"PT5S","replicationLagThreshold":0} -> 202 ALREADY_LEADER
		GET /cluster/v2/rebalance -> 200 "rebalanceId":1,"result":"COMPLETED"
		DELETE /cluster/v2/rebalance -> 200 "wasRunning":false`)
	s = s.withOptions(APIOptions{Protected: true})
	s.runScript(`
		GET /license -> 200 "licenseType":"Apache-2.0","validLicense":true
		GET /cluster/v2/status -> 200 HEALTHY
		GET /cluster/v2/status/upgrade -> 200 MIGRATED`)
	if err := s.cluster.Close(); err != nil {
		t.Fatal(err)
	}
	s.runScript(`GET /cluster/v2/status -> 503 DOWN`)
}

func TestFailedBackupReportsItsReason(t *testing.T) {
	controller := newController(t, maintenance.Options{}, t.TempDir(),
		func(context.Context, io.Writer) error { return errors.New("no space") })
	s := open(t, cluster.Options{}, APIOptions{Maintenance: controller})
	id := fmt.Sprint(s.must("POST", "/backups/runtime", "").at("backupId")) // generated
	s.must("POST", "/backups/history", `{"backupId":1}`)
	for _, path := range []string{"/backups/runtime/" + id, "/backups/history/1"} {
		s.awaitText(path, "FAILED")
		for _, base := range []string{"", "/cluster/v2"} {
			s.expect(s.send("GET", base+path, ""), 200, `"failureReason":"no space"`, `"state":"FAILED"`)
		}
	}
}

func TestOneHealthyPartitionKeepsTheClusterUp(t *testing.T) {
	broken := errors.New("broken")
	for _, c := range []struct {
		first, second, cluster error
		want                   contract.ClusterStatusStatus
	}{{nil, nil, nil, "HEALTHY"}, {broken, nil, broken, "DEGRADED"}, {broken, broken, broken, "DOWN"}, {nil, nil, broken, "DOWN"}} {
		if got := healthOf([]cluster.PartitionStatus{{Err: c.first}, {Err: c.second}}, c.cluster); got != c.want {
			t.Errorf("%v: got %s", c, got)
		}
	}
}

func TestUpgradeStatusComparesReachableNodes(t *testing.T) {
	for versions, want := range map[string]contract.ClusterUpgradeStatusStatus{
		"1 1": "MIGRATED", "1 2": "MIGRATION_IN_PROGRESS", "1 ?": "UNKNOWN", "? 1 2": "MIGRATION_IN_PROGRESS",
	} {
		var nodes []cluster.NodeStatus
		for _, version := range strings.Fields(versions) {
			node := cluster.NodeStatus{Unreachable: version == "?"}
			node.Version = version
			nodes = append(nodes, node)
		}
		if got := upgradeStatusOf(nodes); got != want {
			t.Errorf("%s: got %s, want %s", versions, got, want)
		}
	}
}

// unavailableDatabase rejects changes as a node does that has lost its database.
type unavailableDatabase struct{ maintenance.Database }

func (unavailableDatabase) Administer(context.Context, func(database.Admin) error) error {
	return engine.Reject(engine.Unavailable, "The database is unreachable.")
}

func TestPausingExportingNeedsTheDatabase(t *testing.T) {
	controller := maintenance.New(maintenance.Options{Database: unavailableDatabase{}})
	s := openNode(t, cluster.Options{}, APIOptions{Maintenance: controller})
	forBothBases(t, func(t *testing.T, below func(string) string) {
		s.forTest(t).runScript(below(`POST ~/exporting/pause -> 503 unreachable`))
	})
}
