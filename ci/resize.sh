#!/usr/bin/env bash
# Grows a real cluster from three nodes to four, balances it, restarts its nodes one by one, and shrinks it to three.
# The active controller is killed during the balance, and it is the node that leaves in the end. Each node is a voter,
# with four shards and a heap of 256 MB. One workload runs throughout, and its history must be valid.
#
#   ci/resize.sh [SEED]
#
# The logs and the history stay in target/resize.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=ci/lib.sh
source ci/lib.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh

seed=${1:-1} work=$PWD/target/resize clients='' command=''
NODE_READY_SECONDS=120 NODE_STOP_SECONDS=30
CLUSTER_ID=5L6g3nShT-eMCtK--X86sw BULK_PARTITIONS=200 BULK_RECORDS=20000 BULK_RECORD_BYTES=10000
export SEEDLOG_OPTS=-XX:TieredStopAtLevel=1 KAFKA_HEAP_OPTS=-Xmx256m

clean_up() {
    for pid in $clients $command; do kill -KILL "$pid" 2>/dev/null || true; done
    for id in 1 2 3 4; do node_end_if_alive "$work/$id"; done
    rm -rf "$work"/?/data
}

# The nodes share one disk, whose other files must not keep them from taking replicas.
configure() {
    local id servers='' controllers='' voters=''
    local -a listeners=() founders=()
    for id in 1 2 3 4; do
        node_take_port
        listeners[id]=PLAINTEXT://localhost:$port servers+=,localhost:$port
        node_take_port
        listeners[id]+=,CONTROLLER://localhost:$port controllers+=,localhost:$port
        ((id == 4)) || voters+=,$id@localhost:$port:$(bin/seedlog random-uuid)
    done
    export SEEDLOG_BOOTSTRAP_SERVER=${servers#,}
    for id in 1 2 3 4; do
        mkdir "$work/$id"
        printf '%s\n' "node.id=$id" process.roles=broker,controller "log.dirs=$work/$id/data" \
            "listeners=${listeners[id]}" "controller.quorum.bootstrap.servers=${controllers#,}" \
            controller.listener.names=CONTROLLER controller.quorum.auto.join.enable=true \
            default.replication.factor=3 min.insync.replicas=2 group.initial.rebalance.delay.ms=0 \
            {offsets.topic,transaction.state.log}.num.partitions=5 seedlog.shards=4 \
            seedlog.balancer.{max.disk.percent=100,throttle.bytes.per.second=10000000} >"$work/$id/server.properties"
        founders=(--initial-controllers "${voters#,}")
        ((id < 4)) || founders=(--no-initial-controllers)
        bin/seedlog format --cluster-id $CLUSTER_ID --config "$work/$id/server.properties" "${founders[@]}" \
            &>>"$work/$id/out" || node_fail "$work/$id" format
    done
}

launch() {
    local folder=$work/$1
    wc -l <"$folder/out" >"$folder/lines"
    bin/seedlog start "$folder/server.properties" >>"$folder/out" 2>>"$folder/err" </dev/null &
    echo $! >"$folder/pid"
    disown
}

await_ready() {
    node_await_ready "$work/$1" "$(<"$work/$1/lines")"
}

step() {
    [[ -z $clients ]] || kill -0 "$clients" 2>/dev/null || fail "the clients have ended early; see $work"
    echo "--- $SECONDS s: $1"
}

# query EXPRESSION COMMAND...: prints a Python expression of the command's JSON, which is called `it`.
query() {
    { bin/seedlog "${@:2}" --json 2>/dev/null || true; } \
        | python3 -c "import json, sys; it = json.load(sys.stdin); print($1)"
}

active_controller() {
    query "it['active_controller']" status
}

expect_even() {
    local counts
    counts=$(query "sorted(each['replicas']['before'] for each in it['brokers'])" balance)
    python3 -c "counts = $counts; exit(len(counts) != $1 or counts[-1] - counts[0] > $2)" \
        || fail "the brokers have $counts replicas"
}

expect_no_throttles() {
    ! { bin/seedlog config get --topic bulk && for id in "$@"; do bin/seedlog config get --broker "$id"; done; } \
        | grep 'replication.throttled' | grep -v 'default$' || fail "throttles are left"
}

rm -rf "$work"
mkdir -p "$work"
trap clean_up EXIT
bin/seedlog version
configure
for id in 1 2 3; do launch $id; done
for id in 1 2 3; do await_ready $id; done
bin/seedlog topic create bulk --partitions $BULK_PARTITIONS >/dev/null
python3 -c "
for key in range($BULK_RECORDS):
    print(key, 'x' * $BULK_RECORD_BYTES)" | bin/seedlog produce bulk --format '%k %v\n' >/dev/null
bin/seedlog workload --bootstrap "$SEEDLOG_BOOTSTRAP_SERVER" --seed "$seed" --for 12m --stop-file "$work/stop" \
    --history "$work/history.edn" >"$work/verdict" 2>"$work/clients.log" &
clients=$!

step "node 4 joins"
launch 4
await_ready 4
bin/seedlog balance --execute &
command=$!
until (($(query "len(it['running'])" balance status) > 0)); do
    kill -0 $command 2>/dev/null || fail "the balance has ended before a move was seen"
done
killed=$(active_controller)
step "the active controller, node $killed, is killed"
node_kill9 "$work/$killed"
launch "$killed"
await_ready "$killed"
wait $command || fail "the balance has failed"
expect_even 4 3
expect_no_throttles 1 2 3 4

for id in 1 2 3 4; do
    step "node $id restarts"
    bin/seedlog broker maintenance $id >/dev/null
    bin/seedlog broker can-stop $id --max-wait 2m >/dev/null
    node_term "$work/$id"
    launch $id
    await_ready $id
    bin/seedlog broker maintenance $id --end >/dev/null
done

leaving=$(active_controller)
staying=$(printf '%s\n' 1 2 3 4 | grep -v "$leaving" | xargs)
step "the active controller, node $leaving, is decommissioned"
bin/seedlog broker decommission "$leaving" --execute
node_term "$work/$leaving"
expect_even 3 3
# shellcheck disable=SC2086
expect_no_throttles $staying
[[ $(query "*sorted(each['id'] for each in it['quorum'])" status) == "$staying" ]] || fail "the voters are not $staying"

step "the clients end"
touch "$work/stop"
wait "$clients" || { cat "$work/verdict" >&2; fail "the clients' history is not valid; see $work"; }
clients=
bin/seedlog check "$work/history.edn"
bin/seedlog status
(($(bin/seedlog consume bulk --until end --format '%k\n' | sort -u | wc -l) == BULK_RECORDS)) \
    || fail "the topic bulk has lost records"
! grep ' ERROR ' "$work"/?/{out,err} || fail "a node has logged an error"
cat "$work/verdict"
echo "a real cluster grew to four nodes, restarted, and shrank to three"
