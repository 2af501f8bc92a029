#!/usr/bin/env bash
# Lints and renders the Helm chart. No Kubernetes is at hand, so a voter and a broker then run the rendered settings, with
# TLS, in containers of the image that ci/packaging/oci-image has built.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/containers.sh
source ci/lib/containers.sh

CHART=charts/seedlog
DOMAIN=demo-nodes.default.svc.cluster.local
work=$(mktemp -d)
chmod 755 "$work"
network=seedlog-chart-$$
trap 'podman network rm --force --time 0 $network &>/dev/null || true; podman rm --force --volumes --ignore \
    $network-{0,1} &>/dev/null; rm -rf "$work"' EXIT
use_podman "$work"
need_conda helm kubernetes-helm "$work"
need openssl openssl

helm lint --quiet --strict $CHART
helm template demo $CHART >"$work/default.yaml"
for text in 'kind: StatefulSet' 'kind: PodDisruptionBudget' 'path: /readyz' "2@demo-2.$DOMAIN:9093"; do
    grep -qF "$text" "$work/default.yaml" || fail "the rendered chart lacks '$text'"
done
! helm template demo $CHART --set voters=2 &>/dev/null || fail "two voters were accepted"

cat >"$work/values.yaml" <<END
{voters: 1, brokers: 1, tls: {secretName: certificate}, config: {log.retention.bytes: 1000000000}}
END
helm lint --quiet --strict $CHART --values "$work/values.yaml"
helm template demo $CHART --values "$work/values.yaml" >"$work/both.yaml"
(($(grep -c 'kind: StatefulSet' "$work/both.yaml") == 1)) || fail "an update would stop a node of each StatefulSet at once"
grep -qx '  replicas: 2' "$work/both.yaml" || fail "the StatefulSet does not have a voter and a broker"

mkdir "$work/config"
for key in run {voter,broker}.properties; do
    awk -v key="$key:" '!/^    / { inside = $1 == key; next } inside { print substr($0, 5) }' "$work/both.yaml" >"$work/config/$key"
done

mkdir "$work/secret"
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=demo -addext "subjectAltName=DNS:*.$DOMAIN" \
    -keyout "$work/secret/tls.key" -out "$work/secret/tls.crt" 2>/dev/null
cp "$work/secret/tls.crt" "$work/secret/ca.crt"
chmod 644 "$work/secret/tls.key"

# run_pod INDEX: a container as the StatefulSet describes it
run_pod() {
    podman run --detach --name "$network-$1" --network $network --network-alias "demo-$1.$DOMAIN" --read-only \
        --read-only-tmpfs=false --cap-drop all --env "POD_NAME=demo-$1" --env "POD_INDEX=$1" \
        --volume "$work/config:/mnt/shared/config:ro" --volume "$work/secret:/etc/kafka/secrets:ro" $IMAGE \
        bash /mnt/shared/config/run >/dev/null
}

podman network create $network >/dev/null
run_pod 0
run_pod 1
for index in 0 1; do
    await_ready $network-$index
    for probe in healthz readyz; do
        eventually "/$probe of node $index" podman exec $network-$index wget -q -O /dev/null http://127.0.0.1:9404/$probe
    done
done
podman exec $network-0 seedlog broker can-stop 1 --max-wait 1m -b "demo-0.$DOMAIN:9092" -X security.protocol=SSL \
    -X ssl.truststore.type=PEM -X ssl.truststore.location=/etc/kafka/secrets/ca.crt >/dev/null || fail "can-stop in a pod"
echo "ok: the chart renders, and its settings start a cluster"
