#!/usr/bin/env bash
# Adds an empty disk to a broker, and checks that `seedlog balance` moves half of the logs there without losing records.
# The disks are small memory file systems in a private mount namespace.
set -euo pipefail
[[ ${1:-} == --unshared ]] || exec unshare --map-root-user --mount "$0" --unshared
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh

PARTITIONS=16 RECORDS=48000
work=$PWD/target/disks
export KAFKA_HEAP_OPTS=-Xmx256m
bin/seedlog version
rm -rf "$work"
for disk in old new; do
    mkdir -p "$work/$disk"
    mount -t tmpfs -o size=100m tmpfs "$work/$disk"
done
node_take_port
controller_port=$port
node_take_port
export SEEDLOG_BOOTSTRAP_SERVER=localhost:$port
trap 'node_end_if_alive "$work"' EXIT

# start LOG_DIRS
start() {
    : >"$work/out"
    bin/seedlog start -o "log.dirs=$1" -o seedlog.shards=4 \
        -o "listeners=PLAINTEXT://localhost:$port,CONTROLLER://localhost:$controller_port" >>"$work/out" 2>>"$work/err" &
    echo $! >"$work/pid"
    disown
    node_await_ready "$work" 0
}

records() { seq -f '%01000.0f' "$@"; }

start "$work/old"
bin/seedlog topic create orders -p $PARTITIONS
for ((partition = 0; partition < PARTITIONS; partition++)); do
    records $partition $PARTITIONS $((RECORDS - 1)) | bin/seedlog produce orders -p $partition -z none >/dev/null
done
node_term "$work"
start "$work/old,$work/new"
bin/seedlog balance --execute

moved=$(find "$work/new" -maxdepth 1 -regex '.*/orders-[0-9]+' | wc -l)
# More than five, so that some moves had to wait for others.
((moved > 5 && moved <= 10)) || node_fail "$work" "$moved of $PARTITIONS logs were moved"
[[ $(bin/seedlog balance) != *'LOG DIRECTORY MOVES'* ]] || node_fail "$work" "the disks are still unbalanced"
cmp <(records 0 $((RECORDS - 1))) <(timeout 60 bin/seedlog consume orders -n $RECORDS | sort) || fail "the records differ"
echo "$moved of $PARTITIONS logs were moved, and all records are intact"
