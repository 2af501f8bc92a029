# One node: docker compose up --wait
# Clients on this machine connect to localhost:9092, other services of this file to seedlog:19092.
# net-real/cli/src/main/dist/compose has three nodes with Prometheus and Grafana.
services:
  seedlog:
    image: ${SEEDLOG_IMAGE:-seedlog}
    build: .
    ports: ["127.0.0.1:9092:9092"]
    volumes: ["data:/var/lib/kafka/data"]
    environment:
      KAFKA_ADVERTISED_LISTENERS: HOST://localhost:9092,PLAINTEXT://seedlog:19092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: HOST:PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_SEEDLOG_METRICS_PORT: 9404
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:9404/readyz"]
      interval: 2s
      retries: 30

volumes:
  data:
