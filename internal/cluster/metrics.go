package cluster

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/cluster/partition"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/readmodel/projection"
)

// Collector exports the cluster's Prometheus metrics. All labels have bounded cardinality. Metrics that also exist in
// Zeebe use its names and labels, so existing dashboards work.
type Collector struct{ c *Cluster }

// Collector returns the cluster's metrics.
func (c *Cluster) Collector() prometheus.Collector { return Collector{c} }

func desc(name, help string, labels ...string) *prometheus.Desc {
	return prometheus.NewDesc(name, help, labels, nil)
}

// Descriptors of the Prometheus metrics that a node exports.
var (
	roleDesc = desc("atomix_role", "3 if this node leads the partition, 1 if it is a follower.", "partition",
		"partitionGroupName")
	processedDesc = desc("zeebe_stream_processor_records_total", "Commands processed and records written.", "partition",
		"action")
	elementsDesc = desc("zeebe_element_instance_events_total", "Lifecycle events of element and process instances.",
		"partition", "type", "action")
	jobsDesc             = desc("zeebe_job_events_total", "Lifecycle events of jobs.", "partition", "action")
	incidentsDesc        = desc("zeebe_incident_events_total", "Incidents created and resolved.", "partition", "action")
	receivedCommandsDesc = desc("zeebe_received_request_count_total", "Client commands received, including dropped ones.",
		"partition")
	latencyDesc = desc("zeebe_stream_processor_latency", "Time that commands spent queued, in seconds.",
		"partition")
	batchesDesc          = desc("tutti_batches_total", "Batches of commands, each one durable write.", "partition")
	droppedCommandsDesc  = desc("zeebe_dropped_request_count_total", "Commands dropped by backpressure.", "partition")
	rejectedCommandsDesc = desc("tutti_rejections_total", "Commands that the engine rejected.", "partition")
	stoppedInstancesDesc = desc("tutti_stopped_instances_total",
		"Process instances that were stopped because the engine failed on them; the log names them.", "partition")
	deadLettersDesc = desc("tutti_dead_letters_total",
		"Dead letters, such as inter-partition messages that could not be processed; the log names them.", "partition")
	exportedDesc = desc("zeebe_exporter_events_total", "Records sent to the read model.", "partition", "action")
	positionDesc = desc("zeebe_log_appender_last_committed_position", "Position of the last durable batch.",
		"partition")
	inFlightDesc      = desc("zeebe_backpressure_inflight_requests_count", "Commands in flight.", "partition")
	inFlightLimitDesc = desc("zeebe_backpressure_requests_limit", "Current limit on commands in flight.", "partition")
	healthDesc        = desc("zeebe_health", "1 while the partition works, 0 when it has stopped.", "partition")
	instancesDesc     = desc("tutti_process_instances",
		"Stored process instances by state. Every node reports all partitions.", "state")
	readModelLagDesc = desc("tutti_read_model_lag_seconds",
		"Age of the oldest durable batch that searches do not see yet.")
	readModelPendingDesc = desc("tutti_read_model_pending_bytes", "Records that wait to be projected, in bytes.")
	raftLeaderDesc       = desc("tutti_node_leads_log", "1 while this node is the Raft leader.")
	quorumDesc           = desc("tutti_node_has_majority", "1 while the cluster has a quorum.")
	raftLagDesc          = desc("tutti_node_log_behind_entries", "Committed Raft entries that this node has not applied.")
	diskFreeDesc         = desc("tutti_data_disk_free_bytes", "Free disk space in the data directory.")
	diskUsedDesc         = desc("tutti_journal_disk_bytes", "Size of state and log on disk.")
)

// Describe implements prometheus.Collector.
func (k Collector) Describe(ch chan<- *prometheus.Desc) {
	k.c.exporters.Describe(ch)
	for _, d := range []*prometheus.Desc{roleDesc, processedDesc, elementsDesc, jobsDesc, incidentsDesc,
		receivedCommandsDesc,
		latencyDesc, instancesDesc, batchesDesc, droppedCommandsDesc, rejectedCommandsDesc, stoppedInstancesDesc,
		deadLettersDesc, exportedDesc,
		positionDesc, inFlightDesc, inFlightLimitDesc, healthDesc, readModelLagDesc, readModelPendingDesc, diskUsedDesc,
		diskFreeDesc, raftLeaderDesc,
		quorumDesc, raftLagDesc} {
		ch <- d
	}
}

// Collect implements prometheus.Collector.
func (k Collector) Collect(ch chan<- prometheus.Metric) {
	count := func(d *prometheus.Desc, v int64, labels ...string) {
		ch <- prometheus.MustNewConstMetric(d, prometheus.CounterValue, float64(v), labels...)
	}
	gauge := func(d *prometheus.Desc, v float64, labels ...string) {
		ch <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, v, labels...)
	}
	for _, handle := range k.c.partitions {
		p := handle.local.Load()
		if p == nil { // the leader exports the other metrics
			gauge(roleDesc, roleFollower, strconv.Itoa(int(handle.number)), partitionGroup)
			continue
		}
		n, s := strconv.Itoa(int(p.Number())), p.Stats()
		gauge(roleDesc, roleLeader, n, partitionGroup)
		count(processedDesc, s.Commands.Load(), n, "processed")
		count(processedDesc, s.Records.Load(), n, "written")
		count(receivedCommandsDesc, s.Received.Load(), n)
		collectEvents(count, s.Events(), n)
		ch <- latencyHistogram(s.QueueLatency(), n)
		count(batchesDesc, s.Batches.Load(), n)
		count(droppedCommandsDesc, s.Dropped.Load(), n)
		count(rejectedCommandsDesc, s.Rejected.Load(), n)
		count(stoppedInstancesDesc, s.Stopped.Load(), n)
		count(deadLettersDesc, s.DeadLetters.Load(), n)
		count(exportedDesc, s.Records.Load(), n, "exported")
		gauge(positionDesc, float64(p.Position()), n)
		limit, inFlight := p.Limit()
		gauge(inFlightLimitDesc, float64(limit), n)
		gauge(inFlightDesc, float64(inFlight), n)
		alive := 1.0
		if p.Err() != nil {
			alive = 0
		}
		gauge(healthDesc, alive, n)
	}
	k.c.exporters.Collect(ch)
	var all projection.Count
	k.c.store.Count(func(c projection.Counts) { all = c.Of(projection.ByProcess, 0) })
	gauge(instancesDesc, float64(all.Active), "active")
	gauge(instancesDesc, float64(all.Failed), "incident")
	gauge(instancesDesc, float64(all.Completed), "completed")
	gauge(instancesDesc, float64(all.Terminated), "terminated")
	_, bytes := k.c.store.Pending()
	gauge(readModelLagDesc, k.c.store.Lag().Seconds())
	gauge(readModelPendingDesc, float64(bytes))
	gauge(diskUsedDesc, float64(k.c.journal.DiskBytes()))
	if k.c.raft != nil {
		k.c.raft.collect(gauge)
	}
	if k.c.disk != nil {
		gauge(diskFreeDesc, float64(k.c.disk.Free()))
	}
}

// Values and group label of atomix_role, as Zeebe dashboards expect them.
const (
	roleFollower, roleLeader = 1, 3
	partitionGroup           = "raft-partition"
)

// collectEvents exports the engine's event counters, omitting element types that never occurred.
func collectEvents(count func(*prometheus.Desc, int64, ...string), h engine.Counts, partition string) {
	for t, actions := range h.Elements {
		if actions == [len(engine.ElementActions)]int64{} && bpmn.ElementType(t) != bpmn.ProcessType {
			continue
		}
		for i, action := range engine.ElementActions {
			count(elementsDesc, actions[i], partition, bpmn.ElementType(t).String(), action)
		}
	}
	for i, action := range engine.JobActions {
		count(jobsDesc, h.Jobs[i], partition, action)
	}
	for i, action := range engine.IncidentActions {
		count(incidentsDesc, h.Incidents[i], partition, action)
	}
}

// latencyHistogram converts queue latencies to a cumulative Prometheus histogram.
func latencyHistogram(w partition.QueueLatency, number string) prometheus.Metric {
	buckets, sum := map[float64]uint64{}, uint64(0)
	for i, bound := range partition.LatencyBounds {
		sum += uint64(w.Buckets[i])
		buckets[bound.Seconds()] = sum
	}
	return prometheus.MustNewConstHistogram(latencyDesc, uint64(w.Count), w.Total.Seconds(), buckets, number)
}

// collect exports the Raft metrics.
func (n *raftNode) collect(gauge func(*prometheus.Desc, float64, ...string)) {
	s := n.log.Load().Status()
	truth := func(is bool) float64 {
		if is {
			return 1
		}
		return 0
	}
	gauge(raftLeaderDesc, truth(s.Leader == n.id))
	gauge(quorumDesc, truth(s.Leader != 0))
	gauge(raftLagDesc, float64(s.Commit-min(s.Commit, n.applied.Load())))
}
