package engine_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/commands"
	"github.com/tutti-io/tutti/internal/engine/migration"
	"github.com/tutti-io/tutti/internal/engine/record"
)

func (d commandDriver) enableUniqueBusinessIDs() {
	for _, p := range d.partitions {
		p.engine = commands.NewEngine(engine.Options{Partition: p.number, Partitions: int32(len(d.partitions)),
			UniqueBusinessIDs: true})
	}
}

// expectActive compares the business ids of the active instances, oldest first, and returns the newest instance.
func (d commandDriver) expectActive(want string) (newest int64) {
	d.t.Helper()
	expectRecords(d, want, func(p *record.ProcessInstance) string {
		if p.State != "ACTIVE" {
			return ""
		}
		newest = p.Key
		return cmp.Or(p.BusinessID, "-")
	})
	return newest
}

func TestBusinessIDAssignment(t *testing.T) {
	d := newCommandDriver(t, 1, `process p
start s -> parallel g -> service a type=a on.end=a
g -> catch m message=m key="=1"
g -> call c process=q
process q
start qs -> user u`)
	key := d.create("", `{}`)
	child, job := d.expectActive("- -"), d.activate(1, false)[0]
	d.reject(&engine.AssignBusinessID{Key: child, BusinessID: "A"}, "INVALID_STATE")
	d.reject(&engine.AssignBusinessID{Key: job.ElementInstance, BusinessID: "A"}, "NOT_FOUND")
	d.accept(&engine.CompleteJob{Key: job.Key, BusinessID: "A"})
	d.accept(&engine.AssignBusinessID{Key: key, BusinessID: "A"})
	d.reject(&engine.AssignBusinessID{Key: key, BusinessID: "B"}, "INVALID_STATE")
	d.reject(&engine.CompleteJob{Key: d.activate(1, false)[0].Key, BusinessID: "B"}, "INVALID_STATE")
	d.expectActive("A -")
	expectRecords(d, "COMPLETED: CREATED:A", func(j *record.Job) string { return j.State + ":" + j.BusinessID })

	d.accept(&engine.SuspendInstance{Key: key})
	d.reject(&engine.AssignBusinessID{Key: key, BusinessID: "A"}, "INVALID_STATE")
	d.accept(&engine.ResumeInstance{Key: key})
	// The subscription is older than the id, even though resumption has reopened it.
	d.reject(&engine.CorrelateMessage{Name: "m", CorrelationKey: "1", BusinessID: "A"}, "NOT_FOUND")

	d.enableUniqueBusinessIDs()
	d.reject(&engine.AssignBusinessID{Key: d.create("", `{}`), BusinessID: "C"}, "INVALID_STATE")
	d.reject(&engine.CreateInstance{ProcessID: "p", BusinessID: "A"}, "ALREADY_EXISTS")
}

func TestCallActivityBusinessID(t *testing.T) {
	const model = "process p\nstart s -> call c process=q in.local=L %s\nprocess q\nstart qs -> user u"
	for attribute, want := range map[string]string{
		``:                   "A A",
		`businessid=B`:       "A B",
		`businessid=""`:      "A -",
		`businessid="=null"`: "A -",
		`businessid="=camunda.processInstance.businessId + local"`: "A AL",
	} {
		d := newCommandDriver(t, 1, fmt.Sprintf(model, attribute))
		d.create("A", `{}`)
		d.expectActive(want)
	}
	longest := strings.Repeat("ä", 256)
	for _, variables := range []string{`{}`, `{"id":1}`, `{"id":"x` + longest + `"}`} {
		d := newCommandDriver(t, 1, fmt.Sprintf(model, `businessid="=id"`))
		key, incident := d.create("A", variables), int64(0)
		d.expectActive("A")
		expectRecords(d, "EXTRACT_VALUE_ERROR", func(i *record.Incident) string { incident = i.Key; return i.ErrorType })
		d.accept(&engine.SetVariables{Scope: key, Variables: []byte(`{"id":"` + longest + `"}`)})
		d.accept(&engine.ResolveIncident{Key: incident})
		d.expectActive("A " + longest)
	}
	for _, invalid := range []string{`"=1 +"`, "x" + longest} {
		_, r, _ := newTestCluster(1).deploy(fileOf(t, "p.bpmn", fmt.Sprintf(model, "businessid="+invalid)))
		if r == nil || !strings.Contains(r.Error(), "businessId") {
			t.Errorf("%s: got %v", invalid, r)
		}
	}
}

func TestMessageMatchesBusinessID(t *testing.T) {
	d := newCommandDriver(t, 3, "process p\nstart s -> catch c message=m key=\"=1\"")
	for _, id := range []string{"A", "", "B"} {
		d.create(id, `{}`)
	}
	d.reject(&engine.CorrelateMessage{Name: "m", CorrelationKey: "1", BusinessID: "C"}, "NOT_FOUND")
	d.reject(&engine.CorrelateMessage{Name: "m", CorrelationKey: "2", BusinessID: "B"}, "NOT_FOUND")
	d.accept(&engine.PublishMessage{Name: "m", CorrelationKey: "1", BusinessID: "C", TimeToLive: 1000})
	d.accept(&engine.PublishMessage{Name: "m", CorrelationKey: "1", BusinessID: "B", TimeToLive: 1000})
	d.expectActive("A -")
	d.create("D", `{}`)
	d.create("C", `{}`) // gets the older message although a newer one was correlated
	d.expectActive("A - D")
	for range 3 {
		d.accept(&engine.CorrelateMessage{Name: "m", CorrelationKey: "1"})
	}
	d.expectActive("")
}

const messageStartModel = "process p\nstart s message=m -> user u\nstart n -> u"

func TestMessageWaitsForUniqueBusinessID(t *testing.T) {
	for _, key := range []string{"", "1", "2", "3"} { // covers the id's own partition and the others
		d := newCommandDriver(t, 3, messageStartModel)
		d.duplicate = true
		publish := func(id string, timeToLive int64) {
			d.accept(&engine.PublishMessage{Name: "m", CorrelationKey: key, BusinessID: id, TimeToLive: timeToLive})
		}
		cancelNewest := func(active string) { t.Helper(); d.accept(&engine.CancelInstance{Key: d.expectActive(active)}) }
		d.create("A", `{}`)
		publish("A", 0)
		cancelNewest("A A")

		d.enableUniqueBusinessIDs()
		correlate := &engine.CorrelateMessage{Name: "m", CorrelationKey: key, BusinessID: "A"}
		d.reject(correlate, "NOT_FOUND")
		for _, timeToLive := range []int64{0, 10, 1000, 1000} {
			publish("A", timeToLive)
		}
		publish("B", 0) // the waiting messages do not block their correlation key
		cancelNewest("A B")
		d.wait(10)
		for range 3 { // the first instance and those of the two unexpired messages
			d.reject(&engine.CreateInstance{ProcessID: "p", BusinessID: "A"}, "ALREADY_EXISTS")
			cancelNewest("A")
		}
		d.expectActive("")
		if started := d.accept(correlate).(*engine.Correlated).ProcessInstance; started != d.expectActive("A") {
			t.Errorf("the response names instance %d", started)
		}
	}
}

func TestCorrelationReachesHolderOfUniqueBusinessID(t *testing.T) {
	d := newCommandDriver(t, 3, messageStartModel+"\nboundary b on u message=m key=\"=1\" -> end e")
	d.enableUniqueBusinessIDs()
	key := d.create("A", `{}`)
	got := d.accept(&engine.CorrelateMessage{Name: "m", CorrelationKey: "1", BusinessID: "A"}).(*engine.Correlated)
	if d.expectActive(""); got.ProcessInstance != key {
		t.Errorf("correlated to %d, want %d", got.ProcessInstance, key)
	}
}

func TestMigrationFreesUniqueBusinessID(t *testing.T) {
	d := newCommandDriver(t, 3, messageStartModel)
	d.enableUniqueBusinessIDs()
	target, _, _ := d.deploy(fileOf(t, "q.bpmn", "process q\nstart s -> user u"))
	migrate := &migration.MigrateInstance{Key: d.create("A", `{}`), Target: target.Processes[0].Key,
		Mapping: []migration.Mapping{{From: "u", To: "u"}}}
	d.accept(&engine.PublishMessage{Name: "m", CorrelationKey: "1", BusinessID: "A", TimeToLive: 1000})
	d.accept(migrate)
	migrate.Key = d.expectActive("A A")
	d.reject(migrate, "INVALID_STATE")
}

// TestRacingMessagesKeepBusinessIDsUnique also checks that every message starts exactly one instance in the end.
func TestRacingMessagesKeepBusinessIDsUnique(t *testing.T) {
	const messages = 20
	for seed := range uint64(60) {
		d := newCommandDriver(t, 1+int32(seed%3), messageStartModel)
		d.enableUniqueBusinessIDs()
		random := rand.New(rand.NewPCG(seed, 1))
		d.shuffle, d.skipChecks = random, true
		started := map[int64]bool{}
		for published := 0; published < messages || len(d.inFlight)+len(d.activeRoots()) > 0; {
			roots, inUse := d.activeRoots(), map[string]bool{}
			for _, key := range roots {
				p := d.partition(engine.PartitionOf(key)).state().Process(key)
				if inUse[p.BusinessID] || inUse[p.CorrelationKey] {
					t.Fatalf("seed %d: the business id or correlation key of %+v is in use twice", seed, p)
				}
				started[key], inUse[p.BusinessID], inUse[p.CorrelationKey] = true, true, true
			}
			switch action := random.IntN(8); {
			case action < 2 && published < messages:
				published++
				d.submit(&engine.PublishMessage{Name: "m", CorrelationKey: fmt.Sprint(random.IntN(3)),
					BusinessID: fmt.Sprint("id", random.IntN(3)), TimeToLive: 1000})
			case action == 3 && seed%2 == 0 && len(d.partitions) < 7 && random.IntN(8) == 0:
				d.repartition(2*len(d.partitions) + 1)
				for d.tickOne() { // the messages in flight have become queued steps
				}
			case action == 2 && len(roots) > 0:
				d.submit(&engine.CancelInstance{Key: roots[random.IntN(len(roots))]})
			default:
				d.deliverOne()
			}
		}
		if len(started) != messages {
			t.Errorf("seed %d: %d messages started %d instances", seed, messages, len(started))
		}
	}
}

func TestProcessInstanceContext(t *testing.T) {
	d := newCommandDriver(t, 5, `process p
start s -> call c process=q businessid=child no-parent in.a="=camunda.processInstance"
process q
start qs -> script x expr="=camunda.processInstance" result=b -> user u in.camunda="=1" in.c="=camunda.vars.env"
boundary m on u message=m key="=camunda.processInstance.key" -> end e`)
	d.send(5, &engine.CreateInstance{ProcessID: "p"}) // its keys exceed 2^53
	d.wait(0)
	parent, child := d.activeRoots()[0], d.expectActive("- child")
	a := fmt.Sprintf(`a={"key":%d,"businessId":null}`, parent)
	expectRecords(d, fmt.Sprintf(`%s %s b={"key":%d,"businessId":"child"} camunda=1 c={}`, a, a, child),
		func(v *record.Variable) string { return v.Name + "=" + string(v.Value) })
	d.accept(&engine.CorrelateMessage{Name: "m", CorrelationKey: fmt.Sprint(child)})
}
