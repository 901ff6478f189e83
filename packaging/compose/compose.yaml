# Tutti with Prometheus and Grafana, reachable on loopback only:
#
#   docker compose -f packaging/compose/compose.yaml up
#
# The console is at http://127.0.0.1:8080, the dashboard at http://127.0.0.1:3000.
name: tutti
services:
  tutti:
    image: tutti:${TUTTI_VERSION:-latest}
    build: {context: ../.., dockerfile: packaging/Dockerfile}
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:9600:9600", "127.0.0.1:26500:26500"]
    environment:
      # Authentication is off. Before exposing the ports, remove this and set TUTTI_ADMIN=name:password.
      TUTTI_AUTH: "off"
    volumes: ["tutti:/data"]
    stop_grace_period: 30s
    restart: unless-stopped

  prometheus:
    image: prom/prometheus:v3.5.0
    volumes:
      - ./prometheus.yaml:/etc/prometheus/prometheus.yml:ro
      - ./alerts.yaml:/etc/prometheus/alerts.yaml:ro
      - prometheus:/prometheus
    ports: ["127.0.0.1:9090:9090"]
    restart: unless-stopped

  grafana:
    image: grafana/grafana:12.1.0
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/tutti.json
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dashboards:/var/lib/grafana/dashboards:ro
    ports: ["127.0.0.1:3000:3000"]
    depends_on: [prometheus]
    restart: unless-stopped

volumes:
  tutti:
  prometheus:
