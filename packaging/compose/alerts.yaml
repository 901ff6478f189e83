groups:
  - name: tutti
    rules:
      - alert: TuttiIsDown
        expr: up{job="tutti"} == 0 or absent(up{job="tutti"})
        for: 1m
        annotations: {summary: "{{ $labels.instance }} is unreachable."}
      - alert: TuttiPartitionHasStopped
        expr: zeebe_health == 0
        for: 1m
        annotations: {summary: "Partition {{ $labels.partition }} has stopped. The log says why; restart once the cause is fixed."}
      - alert: TuttiDatabaseIsUnavailable
        expr: tutti_database_up == 0
        for: 1m
        annotations: {summary: "{{ $labels.instance }} cannot write to PostgreSQL. Its readiness probe says why."}
      - alert: TuttiPartitionHasNoLeader
        expr: tutti_partitions_without_leader > 0
        for: 1m
        annotations: {summary: "{{ $labels.instance }} reaches no leader for {{ $value }} partitions."}
      - alert: TuttiDatabaseLostCommands
        expr: increase(tutti_database_lost_batches_total[1h]) > 0
        annotations: {summary: "A database failover has lost acknowledged commands. The log names the positions."}
      - alert: TuttiDatabaseHasOldTransaction
        expr: tutti_database_oldest_transaction_seconds > 3600
        annotations: {summary: "A transaction has blocked vacuum for {{ $value | humanizeDuration }}."}
      - alert: TuttiDiskIsNearlyFull
        expr: tutti_data_disk_free_bytes < 2e9
        for: 5m
        annotations: {summary: "{{ $value | humanize1024 }}B are left. Below 256 MiB new work is refused."}
      - alert: TuttiReadModelLag
        expr: tutti_read_model_lag_seconds > 10
        for: 5m
        annotations: {summary: "The read model lags by {{ $value | humanizeDuration }}."}
      - alert: TuttiExporterLag
        expr: max by (job, exporter) (tutti_exporter_lag_seconds) > 60
        for: 5m
        annotations: {summary: "The exporter {{ $labels.exporter }} lags by {{ $value | humanizeDuration }}."}
      - alert: TuttiExporterSkippedEvents
        # The second condition covers a gap that is found before the first scrape.
        expr: >-
          increase(tutti_exporter_skipped_batches_total[1h]) > 0 or
          (tutti_exporter_skipped_batches_total > 0 unless tutti_exporter_skipped_batches_total offset 1h)
        annotations: {summary: "The exporter {{ $labels.exporter }} skipped events. Resynchronize its consumers."}
      - alert: TuttiBackpressure
        expr: rate(zeebe_dropped_request_count_total[5m]) > 0
        for: 10m
        annotations: {summary: "Partition {{ $labels.partition }} rejects commands because of overload."}
      - alert: TuttiEngineFailure
        expr: increase(tutti_stopped_instances_total[1h]) > 0 or increase(tutti_dead_letters_total[1h]) > 0
        annotations: {summary: "The engine panicked. Please report the log entry as a bug."}
      - alert: TuttiHasNoNewBackup
        expr: time() - tutti_last_backup_timestamp_seconds > 2 * 86400
        annotations: {summary: "The newest backup is older than two days."}
      - alert: TuttiOpenIncidents
        expr: max by (job) (tutti_process_instances{state="incident"}) > 0
        for: 15m
        annotations: {summary: "{{ $value }} process instances have incidents. The console groups them by cause."}
