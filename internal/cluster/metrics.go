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

var (
	role      = desc("atomix_role", "3 if this node leads the partition, 1 if it is a follower.", "partition", "partitionGroupName")
	processed = desc("zeebe_stream_processor_records_total", "Commands processed and records written.", "partition", "action")
	elements  = desc("zeebe_element_instance_events_total", "Lifecycle events of element and process instances.", "partition", "type", "action")
	jobs      = desc("zeebe_job_events_total", "Lifecycle events of jobs.", "partition", "action")
	incidents = desc("zeebe_incident_events_total", "Incidents created and resolved.", "partition", "action")
	received  = desc("zeebe_received_request_count_total", "Client commands received, including dropped ones.", "partition")
	latency   = desc("zeebe_stream_processor_latency", "Time that commands spent queued, in seconds.", "partition")
	batches   = desc("tutti_batches_total", "Batches of commands, each one durable write.", "partition")
	refused   = desc("zeebe_dropped_request_count_total", "Commands dropped by backpressure.", "partition")
	rejected  = desc("tutti_rejections_total", "Commands that the engine rejected.", "partition")
	stopped   = desc("tutti_stopped_instances_total", "Process instances that were stopped because the engine failed on them; the log names them.", "partition")
	aside     = desc("tutti_set_aside_total", "Dead letters, such as inter-partition messages that could not be processed; the log names them.", "partition")
	exported  = desc("zeebe_exporter_events_total", "Records sent to the read model.", "partition", "action")
	position  = desc("zeebe_log_appender_last_committed_position", "Position of the last durable batch.", "partition")
	inflight  = desc("zeebe_backpressure_inflight_requests_count", "Commands in flight.", "partition")
	allowed   = desc("zeebe_backpressure_requests_limit", "Current limit on commands in flight.", "partition")
	healthy   = desc("zeebe_health", "1 while the partition works, 0 when it has stopped.", "partition")
	instances = desc("tutti_process_instances", "Stored process instances by state. Every node reports all partitions.", "state")
	lag       = desc("tutti_read_model_lag_seconds", "Age of the oldest durable batch that searches do not see yet.")
	pending   = desc("tutti_read_model_pending_bytes", "Records that wait to be projected, in bytes.")
	commanded = desc("tutti_node_leads_log", "1 while this node is the Raft leader.")
	majority  = desc("tutti_node_has_majority", "1 while the cluster has a quorum.")
	behind    = desc("tutti_node_log_behind_entries", "Committed Raft entries that this node has not applied.")
	diskFree  = desc("tutti_data_disk_free_bytes", "Free disk space in the data directory.")
	diskUsed  = desc("tutti_journal_disk_bytes", "Size of state and log on disk.")
)

// Describe implements prometheus.Collector.
func (Collector) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{role, processed, elements, jobs, incidents, received, latency, instances, batches, refused, rejected, stopped, aside, exported, position, inflight, allowed, healthy, lag, pending, diskUsed, diskFree, commanded, majority, behind} {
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
	for _, seat := range k.c.partitions {
		p := seat.here.Load()
		if p == nil { // the leader exports the other metrics
			gauge(role, follower, strconv.Itoa(int(seat.number)), partitionGroup)
			continue
		}
		n, s := strconv.Itoa(int(p.Number())), p.Stats()
		gauge(role, leader, n, partitionGroup)
		count(processed, s.Commands.Load(), n, "processed")
		count(processed, s.Records.Load(), n, "written")
		count(received, s.Received.Load(), n)
		happened(count, s.Happened(), n)
		ch <- waits(s.Waits(), n)
		count(batches, s.Batches.Load(), n)
		count(refused, s.Refused.Load(), n)
		count(rejected, s.Rejected.Load(), n)
		count(stopped, s.Stopped.Load(), n)
		count(aside, s.Aside.Load(), n)
		count(exported, s.Records.Load(), n, "exported")
		gauge(position, float64(p.Position()), n)
		limit, inside := p.Limit()
		gauge(allowed, float64(limit), n)
		gauge(inflight, float64(inside), n)
		alive := 1.0
		if p.Err() != nil {
			alive = 0
		}
		gauge(healthy, alive, n)
	}
	var all projection.Count
	k.c.store.Count(func(c projection.Counts) { all = c.Of(projection.ByProcess, 0) })
	gauge(instances, float64(all.Active), "active")
	gauge(instances, float64(all.Failed), "incident")
	gauge(instances, float64(all.Completed), "completed")
	gauge(instances, float64(all.Terminated), "terminated")
	_, bytes := k.c.store.Pending()
	gauge(lag, k.c.store.Lag().Seconds())
	gauge(pending, float64(bytes))
	gauge(diskUsed, float64(k.c.journal.DiskBytes()))
	if k.c.nodes != nil {
		k.c.nodes.collect(gauge)
	}
	if k.c.room != nil {
		gauge(diskFree, float64(k.c.room.Free()))
	}
}

// Values and group label of atomix_role, as Zeebe dashboards expect them.
const (
	follower, leader = 1, 3
	partitionGroup   = "raft-partition"
)

// collectEvents exports the engine's event counters, omitting element types that never occurred.
func happened(count func(*prometheus.Desc, int64, ...string), h engine.Counts, partition string) {
	for t, actions := range h.Elements {
		if actions == [len(engine.ElementActions)]int64{} && bpmn.ElementType(t) != bpmn.ProcessType {
			continue
		}
		for i, action := range engine.ElementActions {
			count(elements, actions[i], partition, bpmn.ElementType(t).String(), action)
		}
	}
	for i, action := range engine.JobActions {
		count(jobs, h.Jobs[i], partition, action)
	}
	for i, action := range engine.IncidentActions {
		count(incidents, h.Incidents[i], partition, action)
	}
}

// latencyHistogram converts queue latencies to a cumulative Prometheus histogram.
func waits(w partition.Waits, number string) prometheus.Metric {
	buckets, sum := map[float64]uint64{}, uint64(0)
	for i, bound := range partition.WaitBounds {
		sum += uint64(w.Within[i])
		buckets[bound.Seconds()] = sum
	}
	return prometheus.MustNewConstHistogram(latency, uint64(w.Count), w.Total.Seconds(), buckets, number)
}

// collect exports the Raft metrics.
func (n *nodes) collect(gauge func(*prometheus.Desc, float64, ...string)) {
	s := n.log.Load().Status()
	truth := func(is bool) float64 {
		if is {
			return 1
		}
		return 0
	}
	gauge(commanded, truth(s.Leader == n.id))
	gauge(majority, truth(s.Leader != 0))
	gauge(behind, float64(s.Commit-min(s.Commit, n.come.Load())))
}
