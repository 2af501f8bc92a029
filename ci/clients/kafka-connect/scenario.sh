#!/usr/bin/env bash
# Kafka Connect in distributed mode, with its file connectors and exactly-once sources. The lines of a file become
# records, and these become lines of another file, while the node and the worker are killed. Arguments: bootstrap
# address, folder of the node. TOOLS_JAVA is the command of Java, TOOLS_CLASSPATH has Connect, TOOLS_CONSUMER is the
# class path of Kafka's tools.
set -euo pipefail
cd "$(dirname "$0")/../../.."
bootstrap=$1 folder=$2
# shellcheck source=ci/clients/lines.sh
source ci/clients/lines.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
read -r -a java <<<"$TOOLS_JAVA"
readonly MANY=400 PATIENCE=90
worker='' rest=''
trap 'kill -KILL $worker 2>/dev/null || true; rm -rf "$scratch"' EXIT

start_worker() {
    node_take_port
    rest=http://localhost:$port
    cat >"$scratch/worker.properties" <<END
bootstrap.servers=$bootstrap
group.id=connect
key.converter=org.apache.kafka.connect.storage.StringConverter
value.converter=org.apache.kafka.connect.storage.StringConverter
config.storage.topic=connect-configs
offset.storage.topic=connect-offsets
offset.storage.partitions=3
status.storage.topic=connect-status
config.storage.replication.factor=-1
offset.storage.replication.factor=-1
status.storage.replication.factor=-1
exactly.once.source.support=enabled
scheduled.rebalance.max.delay.ms=0
offset.flush.interval.ms=1000
session.timeout.ms=6000
heartbeat.interval.ms=1000
reconnect.backoff.max.ms=200
plugin.discovery=service_load
listeners=http://localhost:$port
END
    "${java[@]}" "-Dorg.slf4j.simpleLogger.logFile=$folder/client" -cp "$TOOLS_CLASSPATH" \
        org.apache.kafka.connect.cli.ConnectDistributed "$scratch/worker.properties" >>"$folder/worker" 2>&1 &
    worker=$!
}

kill_worker() {
    kill -KILL "$worker"
    wait "$worker" 2>/dev/null || true
}

# connector NAME JSON: creates a connector, as soon as the worker accepts it
connector() {
    local deadline=$((SECONDS + PATIENCE))
    until curl --silent --fail --max-time 20 --request PUT --header 'Content-Type: application/json' --data "$2" \
        "$rest/connectors/$1/config" >"$scratch/response" 2>&1; do
        ((SECONDS < deadline)) || fail "connector $1: $(curl --silent --max-time 20 --request PUT \
            --header 'Content-Type: application/json' --data "$2" "$rest/connectors/$1/config" 2>&1 | cut -c 1-500)"
        sleep 0.5
    done
}

# The lines are written in small portions, because all lines that the connector reads at once are one transaction.
written=0
write_lines() {
    local end=$((written + MANY))
    for ((; written < end; written += 20)); do
        seq $((written + 1)) $((written + 20)) >>"$scratch/in"
        sleep 0.1
    done
}

has_all() { sort -nu "$scratch/out" 2>/dev/null | cmp -s - <(seq "$written"); }
await_all() {
    local deadline=$((SECONDS + PATIENCE))
    until has_all; do
        ((SECONDS < deadline)) || fail "the sink has $(sort -u "$scratch/out" | wc -l) of $written lines"
        sleep 0.3
    done
}

write_lines
start_worker
connector source '{"connector.class": "org.apache.kafka.connect.file.FileStreamSourceConnector", "tasks.max": "1",
    "file": "'"$scratch/in"'", "topic": "lines", "exactly.once.support": "required"}'
connector sink '{"connector.class": "org.apache.kafka.connect.file.FileStreamSinkConnector", "tasks.max": "1",
    "file": "'"$scratch/out"'", "topics": "lines", "consumer.override.isolation.level": "read_committed"}'
await_all
write_lines
ci/lib/restart-node "$folder" kill
write_lines
kill_worker
write_lines
start_worker
await_all
"${java[@]}" "-Dorg.slf4j.simpleLogger.logFile=$folder/client" -cp "$TOOLS_CONSUMER" \
    org.apache.kafka.tools.consumer.ConsoleConsumer --bootstrap-server "$bootstrap" --topic lines --from-beginning \
    --isolation-level read_committed --timeout-ms 10000 2>>"$folder/client" | sort -n >"$scratch/records"
seq "$written" | cmp - "$scratch/records" || fail "the records are not the lines, each once"
kill -TERM "$worker"
wait "$worker" || true
worker=
done_with "Kafka Connect made $written lines records exactly once, and those lines again, through kills of node and worker"
echo "PASS kafka-connect"
