#!/usr/bin/env bash
# Runs the image that ci/packaging/oci-image has built: without variables, with those of apache/kafka and of Bitnami's
# image, and with tiering, bad volumes, users, limits and ports. Arguments select checks by name. It needs the ports
# 9092 and 9093 of this host.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/containers.sh
source ci/lib/containers.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/lib/s3.sh
source ci/lib/s3.sh

MAX_PULL_BYTES=70000000
work=$(mktemp -d)
chmod 755 "$work"
node=seedlog-check-$$
trap 'remove; s3_kill "$work/store"; rm -rf "$work"' EXIT
use_podman "$work"
need curl curl
need kcat kcat
need openssl openssl

remove() { podman rm --force --volumes --time 0 $node &>/dev/null || true; }
client() { timeout 60 kcat -b localhost:9092 -X broker.address.family=v4 "$@"; }
records() { client -C -q -e -t orders "$@"; }

# launch OPTION...: runs the image with these options of podman, in place of the previous container
launch() {
    remove
    podman run --detach --name $node --publish 127.0.0.1:9092:9092 "$@" $IMAGE >/dev/null
}

start() {
    launch "$@"
    await_ready $node
}

round_trip() {
    echo hello | client -P -t orders "$@"
    [[ $(records "$@") == hello ]] || fail "the record was not read again"
}

# rejected TEXT OPTION...: expects that the container ends with one error line, which contains the text
rejected() {
    local text=$1 said
    shift
    ! podman run --rm "$@" $IMAGE &>"$work/out" || fail "the container with $* has not failed"
    said=$(grep '^seedlog start: ' "$work/out") || true
    [[ $said == *"$text"* && $said != *$'\n'* ]] || fail "'$text' is not the one error in: $(cat "$work/out")"
    echo "ok: $said"
}

size() {
    local bytes
    bytes=$(stat -c %s target/dist/seedlog-*-image.tar)
    ((bytes <= MAX_PULL_BYTES)) || fail "the image has $bytes bytes"
}

no_variables() {
    start
    round_trip
    [[ $(podman exec $node id -u) != 0 ]] || fail "the node runs as root"
    podman stop --time 60 $node >/dev/null
    [[ $(podman inspect --format '{{.State.ExitCode}}' $node) == 0 ]] && has_logged $node 'Stopped cleanly' \
        || fail "SIGTERM did not stop it cleanly: $(podman logs $node 2>&1)"
    podman start $node >/dev/null
    eventually "the node serves again" client -L -m 1
    [[ $(records) == hello ]] || fail "the record did not survive the restart"
}

# Prints the time from the start of the container to the first acknowledged record, and the node's CPU time until then.
first_record() {
    local started acknowledged ticks deadline=$((SECONDS + 120))
    launch
    until echo hello | client -P -t orders -X reconnect.backoff.ms=10 -X retry.backoff.ms=10 \
        -X topic.metadata.refresh.fast.interval.ms=10 2>/dev/null; do
        ((SECONDS < deadline)) || fail "no record was acknowledged: $(podman logs $node 2>&1)"
        sleep 0.02
    done
    acknowledged=$(date +%s%3N)
    started=$(date -d "$(podman inspect --format '{{json .State.StartedAt}}' $node | tr -d '"')" +%s%3N)
    ticks=$(podman exec $node awk '{ print $14 + $15 }' /proc/1/stat)
    echo "first record after $((acknowledged - started)) ms, and at most $((ticks * 10)) ms of CPU time"
}

# A read-only root, another user id and 128 MB of memory.
# With AOTMode=on, a JVM that cannot use the cache does not start.
restricted() {
    local codec
    start --read-only --read-only-tmpfs=false --user 12345 --cap-drop all --memory 128m --memory-swap 128m \
        --env SEEDLOG_OPTS=-XX:AOTMode=on
    for codec in none gzip snappy lz4 zstd; do
        seq 200000 | client -P -t orders -z $codec -X batch.size=100000
    done
    [[ $(records | wc -l) == 1000000 ]] || fail "records are missing: $(podman logs $node 2>&1)"
}

apache_variables() {
    mkdir "$work/secrets" "$work/config"
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout "$work/key" -out "$work/certificate" 2>/dev/null
    openssl pkcs12 -export -inkey "$work/key" -in "$work/certificate" -passout pass:secret -out "$work/secrets/node.p12"
    echo secret >"$work/secrets/password"
    chmod 644 "$work/secrets/node.p12"
    printf '%s\n' node.id=7 process.roles=broker,controller controller.quorum.voters=7@localhost:9093 \
        listeners=SSL://:9092,PLAINTEXT://:9091,CONTROLLER://:9093 controller.listener.names=CONTROLLER \
        listener.security.protocol.map=SSL:SSL,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT \
        offsets.topic.replication.factor=1 >"$work/config/server.properties"
    start --volume "$work/secrets:/etc/kafka/secrets:ro" --volume "$work/config:/mnt/shared/config:ro" \
        --env CLUSTER_ID=4L6g3nShT-eMCtK--X86sw --env KAFKA_LOG_DIRS=/tmp/kraft-combined-logs --env KAFKA_JMX_PORT=9101 \
        --env KAFKA_ADVERTISED_LISTENERS=SSL://localhost:9092,PLAINTEXT://localhost:9091 \
        --env KAFKA_SSL_KEYSTORE_FILENAME=node.p12 --env KAFKA_SSL_KEYSTORE_CREDENTIALS=password \
        --env KAFKA_SSL_KEY_CREDENTIALS=password
    round_trip -X security.protocol=SSL -X "ssl.ca.location=$work/certificate"
    has_logged $node 'Node 7 of cluster 4L6g3nShT-eMCtK--X86sw' || fail "the file or CLUSTER_ID was ignored"
    podman exec $node nc -z localhost 9101 || fail "KAFKA_JMX_PORT is not open"
}

bitnami_variables() {
    install -d -o 1001 "$work/bitnami"
    start --user 1001 --volume "$work/bitnami:/bitnami/kafka" --hostname kafka --env KAFKA_CFG_NODE_ID=0 \
        --env KAFKA_CFG_PROCESS_ROLES=controller,broker --env KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=0@kafka:9093 \
        --env KAFKA_CFG_LISTENERS=CLIENT://:9092,INTERNAL://:9091,CONTROLLER://:9093 \
        --env KAFKA_CFG_ADVERTISED_LISTENERS=CLIENT://localhost:9092,INTERNAL://:9091 \
        --env KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP=CLIENT:SASL_PLAINTEXT,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT \
        --env KAFKA_CFG_CONTROLLER_LISTENER_NAMES=CONTROLLER --env KAFKA_CFG_INTER_BROKER_LISTENER_NAME=INTERNAL \
        --env KAFKA_CLIENT_USERS=alice,bob --env KAFKA_CLIENT_PASSWORDS=one,two
    round_trip -X security.protocol=SASL_PLAINTEXT -X sasl.mechanism=PLAIN -X sasl.username=bob -X sasl.password=two
    [[ -d $work/bitnami/data/orders-0 ]] || fail "the data is not on the volume"
}

# The image's JDK has few modules, and the S3 client must work with them.
tiering() {
    s3_start "$work/store"
    remove
    podman run --detach --name $node --network host --read-only \
        --env KAFKA_SEEDLOG_REMOTE_STORAGE_URL="s3://$TEST_S3_BUCKET/image" \
        --env KAFKA_SEEDLOG_REMOTE_STORAGE_ENDPOINT="$TEST_S3_ENDPOINT" \
        --env AWS_ACCESS_KEY_ID="$TEST_S3_KEY_ID" --env AWS_SECRET_ACCESS_KEY="$TEST_S3_SECRET" \
        --env KAFKA_REMOTE_LOG_MANAGER_TASK_INTERVAL_MS=1000 $IMAGE >/dev/null
    await_ready $node
    podman exec $node seedlog topic create orders -p 1 -c remote.storage.enable=true -c local.retention.ms=1000
    echo hello | client -P -t orders
    eventually "the record leaves the disk" has_logged $node 'are now read from the object store'
    [[ $(records) == hello ]] || fail "the record was not read from the store: $(podman logs $node 2>&1)"
    remove
    s3_kill "$work/store"
}

bad_volumes() {
    install -d -m 777 "$work/data"
    # A read-only volume.
    rejected "/var/lib/kafka/data' of log.dirs cannot be written" --volume "$work/data:/var/lib/kafka/data:ro"
    start --volume "$work/data:/var/lib/kafka/data"
    remove
    # A volume that another user id has written.
    rejected /var/lib/kafka/data/ --volume "$work/data:/var/lib/kafka/data" --user 12345
    rejected "belongs to cluster" --volume "$work/data:/var/lib/kafka/data" --env CLUSTER_ID=another
}

# A full volume.
full_volume() {
    start --tmpfs /var/lib/kafka/data:size=1m
    seq 500000 | client -P -t orders -X message.timeout.ms=5000 &>/dev/null || true
    ! has_ended $node || fail "$(podman logs $node 2>&1)"
    client -L -t orders >/dev/null || fail "the node does not serve on a full volume"
}

# A port that another container of the same network has taken.
taken_port() {
    start
    rejected 9093 --network container:$node
}

test_cluster() {
    local command=(seedlog test-cluster --brokers 1 --host 0.0.0.0 --advertise localhost --ports 9092 --http-port 9093)
    local post=(curl -s --retry 60 --retry-delay 1 --retry-all-errors -d '{"topic": "orders"}' 127.0.0.1:9093/records/read)
    remove
    [[ $(podman run --rm $IMAGE "${command[@]}" 2>&1) == *SEEDLOG_TEST_TOKEN* ]] || fail "it started without a token"
    podman run --detach --name $node --publish 127.0.0.1:9092-9093:9092-9093 --env SEEDLOG_TEST_TOKEN=secret $IMAGE \
        "${command[@]}" >/dev/null
    [[ $("${post[@]}") == *'bearer token'* ]] || fail "the API does not ask for the token"
    round_trip
    [[ $("${post[@]}" --oauth2-bearer secret) == *hello* ]] || fail "the API does not return the record"
}

checks=("$@")
(($# > 0)) || checks=(size no_variables first_record restricted apache_variables bitnami_variables tiering bad_volumes
    full_volume taken_port test_cluster)
for name in "${checks[@]}"; do
    $name
    echo "ok: $name"
done
