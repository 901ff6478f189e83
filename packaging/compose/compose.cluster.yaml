# Three nodes on PostgreSQL with Prometheus and Grafana, reachable on loopback only:
#
#   docker compose -f packaging/compose/compose.cluster.yaml up
#
# The nodes are at http://127.0.0.1:8081 to 8083, the dashboard at http://127.0.0.1:3000.
name: tutti-cluster
services:
  postgres:
    image: postgres:17
    # The port is not published. Choose a real password for anything but a trial.
    environment: {POSTGRES_USER: tutti, POSTGRES_PASSWORD: tutti}
    volumes: ["postgres:/var/lib/postgresql/data"]
    restart: unless-stopped

  tutti:
    image: tutti:${TUTTI_VERSION:-latest}
    build: {context: ../.., dockerfile: packaging/Dockerfile}
    ports: ["127.0.0.1:8081-8083:8080", "127.0.0.1:26501-26503:26500"]
    deploy: {replicas: 3}
    environment:
      TUTTI_DATABASE: postgres://tutti:tutti@postgres/tutti
      # Authentication is off. Before exposing the ports, remove this and set TUTTI_ADMIN=name:password.
      TUTTI_AUTH: "off"
    depends_on: [postgres]
    stop_grace_period: 30s
    restart: unless-stopped

  prometheus:
    extends: {file: compose.yaml, service: prometheus}

  grafana:
    extends: {file: compose.yaml, service: grafana}

volumes:
  postgres:
  prometheus:
