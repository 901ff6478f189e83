global:
  scrape_interval: 5s
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: tutti
    metrics_path: /actuator/prometheus
    # Metrics are per node, and the service's name resolves to all nodes.
    dns_sd_configs: [{names: [tutti], type: A, port: 9600, refresh_interval: 10s}]
    # Dashboards for Camunda 8 select by these labels.
    relabel_configs:
      - {target_label: namespace, replacement: tutti}
      - {target_label: pod, source_labels: [__address__]}
