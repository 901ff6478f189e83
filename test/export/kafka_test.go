//go:build integration

package export

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

func TestKafka(t *testing.T) {
	b, binary := startBroker(t), buildServer(t)
	t.Run("TLS and SASL with two brokers down", func(t *testing.T) { testSecurity(t, b, binary) })
	t.Run("kills with a data directory", func(t *testing.T) { testKills(t, b, binary, "directory") })
	t.Run("kills with PostgreSQL", func(t *testing.T) {
		testKills(t, b, binary, "database", "--database", pgtest.URL(t), "--peer-listen", "127.0.0.1:0")
	})
}

func testSecurity(t *testing.T, b *broker, binary string) {
	silent, err := net.Listen("tcp", "127.0.0.1:0") // like a frozen broker
	check(t, err)
	defer silent.Close()
	brokers := fmt.Sprintf("[%q, %q, %q]", silent.Addr(), b.secureAddress, "127.0.0.1:1")
	exporter := func(mechanism, password, ca string) string {
		return fmt.Sprintf(`%[1]s: {kafka: {brokers: %[2]s, topic: %[1]s, sasl: {mechanism: %[1]s, username: tutti, `+
			`password: %[3]s}}, tls: {ca: %[4]q, certificate: %[5]q, key: %[5]q}, variables: "*"},`,
			mechanism, brokers, password, ca, b.keyPair)
	}
	mechanisms, all := []string{"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"}, ""
	for _, mechanism := range mechanisms {
		all += exporter(mechanism, "right", b.keyPair)
	}
	s := newServer(t, binary, 1, all)
	s.start(t)
	s.run(t, "deploy", "testdata/order.bpmn")
	check(t, s.call("POST", "/v2/process-instances", fmt.Sprintf(
		`{"processDefinitionId":"order","variables":{"route":0,"large":%q,"tooLarge":%q}}`,
		strings.Repeat("x", 899<<10), strings.Repeat("x", 2<<20)), nil))
	s.waitExported(t)
	for _, mechanism := range mechanisms {
		// two events each for the instance and its three elements, and three variables
		events := deduplicate(t, b.readTopic(t, mechanism))
		if n := len(events); n != 11 || len(slices.DeleteFunc(events, func(e event) bool { return e.Data == nil })) != 10 {
			t.Errorf("%s: got %d events, want 11, of which one has no data", mechanism, n)
		}
	}
	for settings, want := range map[string]string{
		exporter("SCRAM-SHA-512", "wrong", b.keyPair): "SASL_AUTHENTICATION_FAILED",
		exporter("PLAIN", "right", writeKeyPair(t)):   "unknown authority",
	} {
		s := newServer(t, binary, 1, settings)
		waitFor(t, "the start to fail", func() bool { // a broker that responds too slowly counts as unreachable
			defer func() { s.kill() }()
			return !s.tryStart(t)
		})
		if !strings.Contains(s.output(), want) {
			t.Errorf("got %s, want %s", s.output(), want)
		}
	}
}

// testKills kills the server and the broker under load, and compares the topic with the search API.
func testKills(t *testing.T, b *broker, binary, topic string, flags ...string) {
	s := newServer(t, binary, 3,
		fmt.Sprintf(`k: {kafka: {brokers: %q, topic: %s}, variables: "*", timeout: 5s}`, b.address, topic))
	s.command = append(s.command, flags...)
	s.start(t)
	s.run(t, "deploy", "testdata/order.bpmn")
	for route := range routes {
		waitFor(t, "an instance", func() bool { return runInstance(s, route) == nil })
	}
	s.waitExported(t)

	ctx, stopLoad := context.WithCancel(t.Context())
	defer stopLoad()
	var load sync.WaitGroup
	var finished, limit atomic.Int64 // the limit keeps the load from slowing down restarts
	for route := range routes {
		load.Go(func() {
			for ; ctx.Err() == nil; <-time.After(10 * time.Millisecond) {
				if finished.Load() < limit.Load() && runInstance(s, route) == nil {
					finished.Add(1)
				}
			}
		})
	}
	restartServer := func() { s.kill(); s.start(t) }
	killBroker := func() { b.kill() }
	restartBroker := func() { waitFor(t, "Kafka's ports", b.tryStart) }
	for _, fault := range []func(){
		restartServer, killBroker, restartServer, restartBroker, func() { s.waitExported(t) },
		killBroker, restartBroker, stopLoad,
	} {
		goal := finished.Load() + 150
		limit.Store(goal + 100)
		waitFor(t, "progress", func() bool { return finished.Load() >= goal })
		fault()
	}
	load.Wait()

	shown := map[string]map[string]any{}
	for entity, keyField := range map[string]string{
		"process-instance": "processInstanceKey", "element-instance": "elementInstanceKey", "user-task": "userTaskKey",
		"incident": "incidentKey", "variable": "variableKey",
	} {
		for _, item := range s.searchAll(t, entity) {
			delete(item, "isTruncated") // only in search results
			shown[entity+" "+item[keyField].(string)] = item
		}
	}
	s.waitExported(t)
	records := b.readTopic(t, topic)
	events := deduplicate(t, records)
	compare(t, events, shown)
	t.Logf("%d entities match %d events; %d duplicates", len(shown), len(events), len(records)-len(events))
}

// routes is the number of ways in which runInstance drives order.bpmn.
const routes = 5

func runInstance(s *server, route int) error {
	var created struct{ ProcessInstanceKey string }
	err := s.call("POST", "/v2/process-instances",
		fmt.Sprintf(`{"processDefinitionId":"order","variables":{"route":%d}}`, route), &created)
	switch {
	case err != nil:
	case route == 1:
		var tasks struct {
			Items []struct{ UserTaskKey string }
		}
		err = s.call("POST", "/v2/user-tasks/search",
			`{"filter":{"processInstanceKey":"`+created.ProcessInstanceKey+`"}}`, &tasks)
		for _, task := range tasks.Items {
			err = s.call("POST", "/v2/user-tasks/"+task.UserTaskKey+"/completion", `{"variables":{"route":9}}`, nil)
		}
	case route == 2 || route == 3:
		err = s.call("POST", "/v2/process-instances/"+created.ProcessInstanceKey+"/cancellation", "{}", nil)
	}
	return err
}

type event struct {
	ID, Type, Subject string
	Data              map[string]any
}

// deduplicate returns the first event of each id. It checks that repetitions are identical, and that each Kafka
// partition has the events of each Tutti partition in order.
func deduplicate(t *testing.T, records []*kgo.Record) (events []event) {
	seen, latest := map[string][]byte{}, map[[2]int32][]uint64{}
	for _, r := range records {
		var e event
		check(t, json.Unmarshal(r.Value, &e))
		if first, ok := seen[e.ID]; ok {
			if !bytes.Equal(first, r.Value) {
				t.Fatalf("two events have the same id:\n%s\n%s", first, r.Value)
			}
			continue
		}
		var partition int32
		var position, writer, index uint64
		_, err := fmt.Sscanf(e.ID, "%d-%d-%x-%d", &partition, &position, &writer, &index)
		check(t, err)
		pair, order := [2]int32{r.Partition, partition}, []uint64{position, index}
		if slices.Compare(order, latest[pair]) <= 0 {
			t.Fatalf("event %s follows %v", e.ID, latest[pair])
		}
		seen[e.ID], latest[pair], events = r.Value, order, append(events, e)
	}
	return events
}

// compare checks that each entity has one first event "created", and a last event with the data that the API shows.
func compare(t *testing.T, events []event, shown map[string]map[string]any) {
	exported := map[string]map[string]any{}
	for _, e := range events {
		entity, action, _ := strings.Cut(strings.TrimPrefix(e.Type, "io.tutti."), ".")
		id := entity + " " + e.Subject
		if shown[id] == nil || (exported[id] == nil) != (action == "created.v1") {
			t.Fatalf("unexpected event %+v after %v; the API shows %v", e, exported[id], shown[id])
		}
		exported[id] = e.Data
	}
	for id, want := range shown {
		if !reflect.DeepEqual(exported[id], want) {
			t.Fatalf("%s: exported %v, but the API shows %v", id, exported[id], want)
		}
	}
}
