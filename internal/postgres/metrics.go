package postgres

import (
	"context"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Descriptors of the database's metrics.
var (
	logBytesDesc = prometheus.NewDesc("tutti_database_log_bytes",
		"Size of the log table with its index.", nil, nil)
	oldestTransactionDesc = prometheus.NewDesc("tutti_database_oldest_transaction_seconds",
		"Age of the oldest open transaction that Tutti's user can see. An old one blocks vacuum.", nil, nil)
	lostBatchesDesc = prometheus.NewDesc("tutti_database_lost_batches_total",
		"Batches that this node acknowledged and that were missing after a database failover.", nil, nil)
)

// Describe implements prometheus.Collector.
func (db *DB) Describe(ch chan<- *prometheus.Desc) {
	ch <- logBytesDesc
	ch <- oldestTransactionDesc
	ch <- lostBatchesDesc
}

// Collect implements prometheus.Collector. It omits the values that an unavailable database cannot provide.
func (db *DB) Collect(ch chan<- prometheus.Metric) {
	lost := db.acknowledged.lostBatches.Load()
	ch <- prometheus.MustNewConstMetric(lostBatchesDesc, prometheus.CounterValue, float64(lost))
	ctx, cancel := context.WithTimeout(db.background.Context(), 3*time.Second)
	defer cancel()
	var logBytes, oldest float64
	err := db.general.QueryRow(ctx, `
		SELECT pg_total_relation_size('tutti.log')::float8, coalesce(date_part('epoch', now() - min(xact_start)), 0)
		FROM pg_stat_activity WHERE datname = current_database() AND backend_type = 'client backend'`,
	).Scan(&logBytes, &oldest)
	if err == nil {
		ch <- prometheus.MustNewConstMetric(logBytesDesc, prometheus.GaugeValue, logBytes)
		ch <- prometheus.MustNewConstMetric(oldestTransactionDesc, prometheus.GaugeValue, oldest)
	}
}
