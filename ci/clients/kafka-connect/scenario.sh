#!/usr/bin/env bash
# Kafka Connect in distributed mode, with its file connectors and exactly-once sources. The lines of a file become
# records, and these become lines of another file, while the node and the worker are killed. Arguments: bootstrap
# address, folder of the node. worker.sh describes the environment.
set -euo pipefail
cd "$(dirname "$0")/../../.."
bootstrap=$1 folder=$2
# shellcheck source=ci/clients/kafka-connect/worker.sh
source ci/clients/kafka-connect/worker.sh
readonly MANY=400 PATIENCE=90
trap 'kill -KILL $worker 2>/dev/null || true; rm -rf "$scratch"' EXIT

# The lines are written in small portions, because all lines that the connector reads together form one transaction.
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
read_committed lines --timeout-ms 10000 | sort -n >"$scratch/records"
seq "$written" | cmp - "$scratch/records" || fail "the records are not the lines, each once"
stop_worker
done_with "Kafka Connect made $written lines records exactly once, and those lines again, through kills of node and worker"
echo "PASS kafka-connect"
