#!/usr/bin/env bash
# Runs both Compose files with the image that ci/packaging/oci-image has built, and replaces the volume of a controller.
# Prometheus runs from Debian's package. Grafana has none, so its service is only validated. It needs the ports of the
# Compose files.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/containers.sh
source ci/lib/containers.sh

work=$(mktemp -d)
project=seedlog-compose-$$
file=compose.yaml
docker_api=''
export SEEDLOG_IMAGE=$IMAGE PROMETHEUS_IMAGE=localhost/seedlog-prometheus:$$

compose() { docker-compose --project-name $project --file $file "$@"; }
down() { compose down --volumes --timeout 0 &>/dev/null; }
client() { timeout 60 kcat -b localhost:9092 -X broker.address.family=v4 "$@"; }
is_healthy() { podman healthcheck run "$project-$1-1"; }
metric_is() { [[ $(curl --silent --get localhost:9090/api/v1/query --data-urlencode "query=$1") == *",\"$2\"]"* ]]; }

# up SERVICE...: starts them and waits for their health checks, which podman only runs by itself under systemd
up() {
    local service
    compose up --detach --no-build --pull never "$@" &>"$work/up.log" || fail "$(cat "$work/up.log")"
    for service in "$@"; do
        [[ $service == prometheus ]] && continue
        await_ready "$project-$service-1"
        eventually "$service is healthy" is_healthy "$service"
    done
}

# Debian's Prometheus, with the command of the official image, on top of the libraries of ours.
build_prometheus() {
    mkdir "$work/prometheus"
    cp "$(command -v prometheus)" "$work/prometheus/"
    printf '%s\n' "FROM $IMAGE" 'COPY prometheus /usr/bin/' \
        'CMD ["prometheus", "--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/tmp/data"]' \
        >"$work/prometheus/Dockerfile"
    podman build --quiet --pull-never --layers=false --tag "$PROMETHEUS_IMAGE" "$work/prometheus" >/dev/null
}

trap 'down || true; kill $docker_api; podman rmi "$PROMETHEUS_IMAGE" &>/dev/null || true; rm -rf "$work"' EXIT
use_podman "$work"
need kcat kcat
need prometheus prometheus
command -v docker-compose >/dev/null || use_conda docker-compose docker-compose
serve_docker_api "$work"

up seedlog
echo hello | client -P -t orders
[[ $(client -C -q -e -t orders) == hello ]] || fail "the single node has lost a record"
down
echo "ok: one node"

file=net-real/cli/src/main/dist/compose/compose.yaml
compose config --quiet
build_prometheus
up node1 node2 node3 prometheus
seq 1000 | client -P -t orders -X acks=all
eventually "Prometheus scrapes three nodes" metric_is 'sum(up)' 3
eventually "Prometheus sees a controller" metric_is 'sum(kafka_controller_kafkacontroller_activecontrollercount)' 1
echo "ok: three nodes and Prometheus"

compose rm --stop --force node1 &>/dev/null
podman volume rm ${project}_data1 >/dev/null
up node1
has_logged $project-node1-1 'The metadata log was repaired' || fail "$(podman logs $project-node1-1 2>&1)"
compose stop node2 &>/dev/null
eventually "the replaced node is in sync" client -P -t orders -X acks=all -X message.timeout.ms=5000 NOTICE
[[ $(client -C -q -c 1000 -t orders) == "$(seq 1000)" ]] || fail "records are missing after the loss of a volume"
echo "ok: a controller with a wiped volume joins its cluster again"
