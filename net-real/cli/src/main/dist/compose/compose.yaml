# A three-node cluster with Prometheus and Grafana. Build the "seedlog" image, then run "docker compose up --wait".
# Clients on the host connect to localhost:9092, and other services in this file connect to node1:19092. The dashboard
# is at http://localhost:3000, and the alerts are at http://localhost:9090/alerts.
name: seedlog-cluster

x-settings: &settings
  CLUSTER_ID: c2VlZGxvZy1jb21wb3NlZA
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@node1:9093,2@node2:9093,3@node3:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_LISTENERS: HOST://:9092,PLAINTEXT://:19092,CONTROLLER://:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
  KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  KAFKA_MIN_INSYNC_REPLICAS: 2
  KAFKA_SEEDLOG_METRICS_PORT: 9404

x-node: &node
  image: ${SEEDLOG_IMAGE:-seedlog}
  stop_grace_period: 1m
  healthcheck:
    test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:9404/readyz"]
    interval: 2s
    retries: 30

services:
  node1:
    <<: *node
    ports: ["127.0.0.1:9092:9092"]
    volumes: ["data1:/var/lib/kafka/data"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 1
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9092,PLAINTEXT://node1:19092,CONTROLLER://node1:9093

  node2:
    <<: *node
    ports: ["127.0.0.1:9192:9092"]
    volumes: ["data2:/var/lib/kafka/data"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 2
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9192,PLAINTEXT://node2:19092,CONTROLLER://node2:9093

  node3:
    <<: *node
    ports: ["127.0.0.1:9292:9092"]
    volumes: ["data3:/var/lib/kafka/data"]
    environment:
      <<: *settings
      KAFKA_NODE_ID: 3
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9292,PLAINTEXT://node3:19092,CONTROLLER://node3:9093

  prometheus:
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.5.0}
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ../monitoring/prometheus-alerts.yml:/etc/prometheus/alerts.yml:ro

  grafana:
    image: grafana/grafana:12.1.0
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./grafana-datasource.yml:/etc/grafana/provisioning/datasources/prometheus.yml:ro
      - ../monitoring/grafana-dashboard.json:/etc/grafana/seedlog.json:ro
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/seedlog.json

volumes:
  data1:
  data2:
  data3:
