#!/usr/bin/env bash
# A node with a heap of 256 MB serves paced clients while hostile ones attack its memory, with and without TLS, over
# loopback. No paced request may fail, and the node must be as small afterwards as before. It must stay below 1 GB of
# resident memory, and restart with everything that a tenant has stored. ci/cluster/soak has the clients.
# After the attack, valid requests overload the node for half as long, while busy loops compete for the CPU. The broker
# must never be fenced.
#
#   ci/cluster/soak.sh          one minute, on eight shards
#   ci/cluster/soak.sh 600      ten minutes
#   ci/cluster/soak.sh 600 1    on one shard
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh

seconds=${1:-60}
shards=${2:-8}
[[ $seconds =~ ^[1-9][0-9]*$ && $shards =~ ^[1-9][0-9]*$ ]] || fail "usage: ci/cluster/soak.sh [SECONDS [SHARDS]]"
work=$(mktemp -d)
trap 'node_end_if_alive "$work"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
ulimit -n "$(ulimit -Hn)" 2>/dev/null || true

ports=()
for _ in plain tls controller metrics; do
    node_take_port
    ports+=("$port")
done
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=localhost \
    -addext subjectAltName=DNS:localhost -keyout "$work/key.pem" -out "$work/certificate.pem" 2>/dev/null
cat "$work/key.pem" "$work/certificate.pem" >"$work/node.pem"

clients="PLAIN://localhost:${ports[0]},TLS://localhost:${ports[1]}"
settings=(
    "listeners=$clients,BROKERS://localhost:0,CONTROLLER://localhost:${ports[2]}"
    "listener.security.protocol.map=PLAIN:SASL_PLAINTEXT,TLS:SASL_SSL,BROKERS:PLAINTEXT,CONTROLLER:PLAINTEXT"
    inter.broker.listener.name=BROKERS
    ssl.keystore.type=PEM "ssl.keystore.location=$work/node.pem"
    "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256"
    authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
    "super.users=User:admin;User:ANONYMOUS"
    auto.create.topics.enable=false
    "seedlog.remote.storage.url=file://$work/bucket" remote.log.manager.task.interval.ms=2000
    "seedlog.shards=$shards" seedlog.metrics.host=localhost "seedlog.metrics.port=${ports[3]}"
    # Fetch sessions expire after this time, which the last measurement waits for.
    connections.max.idle.ms=20000
    # The paced clients write 2 MB a second.
    log.segment.bytes=16777216 log.retention.bytes=67108864 log.retention.check.interval.ms=5000
    log.initial.task.delay.ms=0 log.segment.delete.delay.ms=5000
)
for listener in plain tls; do
    settings+=("listener.name.$listener.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule \
required user_admin=secret user_alice=secret user_mallory=secret user_tenant=secret;")
done
overrides=()
for setting in "${settings[@]}"; do overrides+=(--override "$setting"); done

bin/seedlog --version # builds it, if need be
export KAFKA_HEAP_OPTS=-Xmx256m
mkdir "$work/bucket"
node_start "$work" "${ports[0]}" "${ports[2]}" "${overrides[@]}"
timeout $((seconds * 3 / 2 + 300)) python3 -B ci/cluster/soak/soak.py "$seconds" "$(cat "$work/pid")" \
    "${ports[0]}" "${ports[1]}" \
    "${ports[3]}" "$work/certificate.pem" || node_fail "$work" "the node did not withstand the hostile clients"
if grep -m 5 'has fenced this broker' "$work/err"; then node_fail "$work" "the broker was fenced"; fi
node_kill9 "$work"
node_start_again "$work"
timeout 120 python3 -B ci/cluster/soak/tenant.py "${ports[0]}" \
    || node_fail "$work" "the node did not work after a restart"
if grep -m 5 ' ERROR ' "$work/err"; then fail "the node has logged errors"; fi
node_term "$work"
echo "a node with a heap of 256 MB withstood hostile clients for $seconds s"
