package engine_test

import (
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// newFuzzCluster returns a cluster with jobs, subscriptions and start events.
func newFuzzCluster(t testing.TB) *testCluster {
	tc := newTestCluster(2)
	xml, err := modelXML(`process p
start s message=begin -> merge
start n -> exclusive merge -> parallel f -> service a type=a -> end e
f -> catch c message=m key="=\"k0\"" -> end e2
f -> catch c2 message=m key="=\"k1\"" -> end e3
boundary b on a message=n key="=\"k1\"" non-interrupting -> end e4
start g signal=sig -> merge`)
	if err != nil {
		t.Fatal(err)
	}
	if _, rejection, err := tc.deploy(&deployment.File{Name: "p.bpmn", Content: []byte(xml)}); rejection != nil ||
		err != nil {
		t.Fatal(rejection, err)
	}
	tc.send(1, &engine.CreateInstance{ProcessID: "p"})
	tc.send(2, &engine.CreateInstance{ProcessID: "p"})
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	return tc
}

// FuzzReceive checks that malformed inter-partition messages do not cause a panic.
func FuzzReceive(f *testing.F) {
	tc := newFuzzCluster(f)
	snap := takeSnapshot(tc.partition(2))
	var sub *state.ProcessSub
	for _, s := range snap.subs {
		sub = s
	}
	for _, m := range []engine.PartitionMessage{&engine.OpenSubscription{
		MessageSub: state.MessageSub{Key: 1, Name: "m", CorrelationKey: "k", Instance: sub.Instance, Partition: 2},
	},
		&engine.OpenSubscription{MessageSub: state.MessageSub{Key: 1, Name: "m", Partition: 77}},
		&engine.CloseSubscription{Key: sub.Key}, &engine.Delivery{
			Key:      sub.Key,
			Instance: sub.Instance,
			Element:  sub.Element,
			Message:  1,
		},
		&engine.Delivery{Key: 1, Instance: 2, Element: -1}, &engine.DeliveryAccepted{Key: sub.Key},
		&engine.DeliveryRejected{Key: sub.Key, Message: 3}, &engine.DistributionAck{Key: 1},
		&globaltables.Replication{
			Key:  1,
			Rows: []state.Row{state.ClusterVariableRow("", "v", &state.ClusterVariable{}), {Table: 1, Value: []byte("no meta")}},
		},
		&engine.SignalMessage{Name: "sig", Tenant: engine.DefaultTenant}, &deployment.Uninstall{Key: 1, Resource: 2},
		&deployment.Install{Key: 3, Definitions: []*state.Definition{{}}},
		&engine.Publication{Name: "m", CorrelationKey: "k1", TimeToLive: 1},
		&engine.Publication{Name: "m", TimeToLive: -1 << 62}} {
		f.Add(engine.EncodeMessage(m))
	}
	f.Fuzz(func(t *testing.T, payload []byte) {
		tc := newFuzzCluster(t)
		tc.skipChecks = true
		seq := tc.partition(2).state().Outbox.LastReceived(1) + 1
		tc.send(2, &engine.Receive{From: 1, Seq: seq, Payload: payload})
		tc.send(2, &engine.Tick{})
	})
}
