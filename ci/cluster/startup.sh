#!/usr/bin/env bash
# Measures the time from the start of bin/seedlog until its `ready` line, for a new data directory and for one after a
# clean shutdown. Prints the minimum, the median and the maximum, a line for each. The script has no time limit.
#
#   ci/cluster/startup.sh [TIMES]    10 by default
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh

times=${1:-10}
work=$(mktemp -d)
pid=

clean_up() {
    [[ -z $pid ]] || kill -KILL "$pid" 2>/dev/null || true
    rm -rf "$work"
}
trap clean_up EXIT

# Starts a node in a directory, waits for its line, and stops it. Sets `elapsed_us`.
start_once() {
    local line='' begin end ready=$work/ready
    rm -f "$ready"
    mkfifo "$ready"
    begin=${EPOCHREALTIME//[.,]/}
    bin/seedlog start --dir "$1" --override \
        "listeners=PLAINTEXT://localhost:$port,CONTROLLER://localhost:$controller_port" >"$ready" 2>"$work/err" &
    pid=$!
    exec 4<"$ready"
    while [[ $line != *ready* ]]; do
        read -r -t "$NODE_READY_SECONDS" -u 4 line || {
            cat "$work/err" >&2
            fail "the node was not ready within $NODE_READY_SECONDS s, or ended"
        }
    done
    end=${EPOCHREALTIME//[.,]/}
    elapsed_us=$((end - begin))
    kill -TERM "$pid"
    wait "$pid" || true
    pid=
    exec 4<&-
}

# summary WHAT: prints the statistics of the times on standard input, which are in microseconds
summary() {
    sort -n | awk -v what="$1" '{ t[NR] = $1 / 1000 } END {
        median = NR % 2 ? t[(NR + 1) / 2] : (t[NR / 2] + t[NR / 2 + 1]) / 2
        printf "%s: ready in min %d, median %d, max %d ms (%d starts)\n", what, t[1], median, t[NR], NR
    }'
}

select_jdk
node_take_port
controller_port=$port
node_take_port
bin/seedlog --version
start_once "$work/first" # builds the class cache if it is missing
for ((i = 0; i < times; i++)); do
    start_once "$work/new-$i"
    echo "$elapsed_us" >>"$work/new"
    start_once "$work/new-$i"
    echo "$elapsed_us" >>"$work/again"
    rm -rf "$work/new-$i"
done
summary "new directory" <"$work/new"
summary "after a clean stop" <"$work/again"
