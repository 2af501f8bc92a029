#!/usr/bin/env bash
# Debezium captures the changes of a table in PostgreSQL, while brokers and then the worker of Kafka Connect are killed.
# Each change must become exactly one record, in the order of its row. Arguments: bootstrap address, folder of the node.
# DEBEZIUM_CLASSPATH has the connector; ci/clients/kafka-connect/worker.sh describes the rest of the environment.
set -euo pipefail
cd "$(dirname "$0")/../../.."
bootstrap=$1 folder=$2
# shellcheck source=ci/clients/kafka-connect/worker.sh
source ci/clients/kafka-connect/worker.sh
readonly TOPIC=shop.public.orders SNAPSHOT_ROWS=100 ROWS_PER_TRANSACTION=10
# On a busy host, a worker has needed 150 s until its task ran.
readonly PATIENCE=300
programs=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
database=$scratch/postgres rows=$SNAPSHOT_ROWS
trap 'kill -KILL $worker 2>/dev/null || true; postgres pg_ctl stop -m immediate || true; rm -rf "$scratch"' EXIT

# postgres PROGRAM ARGUMENTS...: runs a program of the server, which rejects root
postgres() {
    local -a user=()
    [[ $(id -u) != 0 ]] || user=(setpriv --reuid=postgres --regid=postgres --clear-groups)
    (cd / && PGDATA=$database "${user[@]}" "$programs/$1" "${@:2}") >>"$folder/postgres" 2>&1
}

sql() { "$programs/psql" -X -q -v ON_ERROR_STOP=1 -h 127.0.0.1 -p "$database_port" -U postgres -c "$1"; }

start_database() {
    mkdir "$database"
    if [[ $(id -u) == 0 ]]; then
        chmod 711 "$scratch"
        chown postgres "$database"
    fi
    node_take_port
    database_port=$port
    postgres initdb -A trust -U postgres -E UTF8 --no-locale --no-sync \
        && postgres pg_ctl start -o "-h 127.0.0.1 -p $port -k '' -c wal_level=logical -c fsync=off" \
        || fail "PostgreSQL did not start: $(tail -n 5 "$folder/postgres")"
}

# Inserts and updates some rows in one transaction, and notes the expected records: id, operation.
change_rows() {
    local first=$((rows + 1))
    rows=$((rows + ROWS_PER_TRANSACTION))
    sql "INSERT INTO orders SELECT generate_series($first, $rows); UPDATE orders SET paid = true WHERE id >= $first"
    seq "$first" "$rows" | sed 's/.*/& c\n& u/' >>"$scratch/expected"
    sleep 0.2
}

change_rows_for_a_while() { for _ in {1..15}; do change_rows; done; }

await_records() {
    local expected
    expected=$(wc -l <"$scratch/expected")
    check "$expected" "$(read_committed $TOPIC --max-messages "$expected" --timeout-ms $((PATIENCE * 1000)) | wc -l)" \
        "the number of records $1"
}

start_database
sql "CREATE TABLE orders (id int PRIMARY KEY, paid boolean DEFAULT false);
    INSERT INTO orders SELECT generate_series(1, $rows)"
seq -f '%g r' "$rows" >"$scratch/expected"
mkdir "$scratch/plugins/debezium"
IFS=: read -r -a jars <<<"$DEBEZIUM_CLASSPATH"
cp "${jars[@]}" "$scratch/plugins/debezium"
start_worker
connector orders '{"connector.class": "io.debezium.connector.postgresql.PostgresConnector", "plugin.name": "pgoutput",
    "database.hostname": "127.0.0.1", "database.port": "'"$database_port"'", "database.user": "postgres",
    "database.password": "unused", "database.dbname": "postgres", "topic.prefix": "shop",
    "value.converter": "org.apache.kafka.connect.json.JsonConverter", "value.converter.schemas.enable": "false",
    "exactly.once.support": "required"}'
await_records "of the snapshot"

change_rows_for_a_while
ci/lib/restart-node "$folder" kill &
restart=$!
while kill -0 "$restart" 2>/dev/null; do change_rows; done
wait "$restart" || fail "the brokers did not restart"
await_records "after the kills of brokers"

change_rows_for_a_while
kill_worker
change_rows_for_a_while
start_worker
await_records "after the kill of the worker"

read_committed $TOPIC --timeout-ms 10000 | sed 's/.*"after":{"id":\([0-9]*\),.*"op":"\(.\)".*/\1 \2/' | sort -s -n -k 1,1 \
    | diff "$scratch/expected" - >"$scratch/difference" \
    || fail "the records are not the changes, each once and in order: $(head -n 20 "$scratch/difference")"
stop_worker
done_with "Debezium made $(wc -l <"$scratch/expected") changes records exactly once, through kills of brokers and worker"
echo "PASS debezium"
