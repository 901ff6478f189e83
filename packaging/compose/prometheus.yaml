global:
  scrape_interval: 5s
rule_files: [alerts.yaml]
scrape_configs:
  - job_name: tutti
    metrics_path: /actuator/prometheus
    static_configs:
      # Metrics are per node: list every node.
      - targets: ["tutti:9600"]
        # Dashboards for Camunda 8 select by these labels.
        labels: {namespace: tutti, pod: tutti-0}
