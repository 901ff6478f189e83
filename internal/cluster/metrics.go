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
	roleDesc = desc("atomix_role", "3 for each partition that this node leads.", "partition",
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
	databaseUpDesc       = desc("tutti_database_up", "1 while this node can write to its database.")
	nodesDesc            = desc("tutti_cluster_nodes", "Members of the cluster.")
	leaderlessDesc       = desc("tutti_partitions_without_leader", "Partitions whose leader this node cannot reach.")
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
		diskFreeDesc, databaseUpDesc, nodesDesc, leaderlessDesc} {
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
	for _, handle := range k.c.partitions() {
		p := handle.local.Load()
		if p == nil { // the leader exports its metrics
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
	if k.c.member != nil {
		k.c.member.collect(gauge)
	} else {
		gauge(diskUsedDesc, float64(k.c.journal.DiskBytes()))
	}
	if k.c.disk != nil {
		gauge(diskFreeDesc, float64(k.c.disk.Free()))
	}
}

// Values and group label of atomix_role, as Zeebe dashboards expect them.
const (
	roleLeader     = 3
	partitionGroup = "raft-partition"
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

// collect exports the metrics of a node with a database.
func (m *member) collect(gauge func(*prometheus.Desc, float64, ...string)) {
	var up, leaderless float64
	if m.Err() == nil {
		up = 1
	}
	for _, h := range m.c.partitions() {
		if !h.hasLeader() {
			leaderless++
		}
	}
	gauge(databaseUpDesc, up)
	gauge(nodesDesc, float64(len(m.membership().Nodes)))
	gauge(leaderlessDesc, leaderless)
	gauge(diskUsedDesc, float64(m.leaders.diskBytes()))
}

// DatabaseDownMetric returns the only metric of a node that cannot join its cluster.
func DatabaseDownMetric() prometheus.Metric {
	return prometheus.MustNewConstMetric(databaseUpDesc, prometheus.GaugeValue, 0)
}
