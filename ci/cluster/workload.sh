#!/usr/bin/env bash
# Runs the simulator's clients on a real node, which is killed during the workload and started again. Then everything
# must be readable to its end, and the clients' history must be valid. The `check` command must have the same result for
# the written history.
#
#   ci/cluster/workload.sh [SECONDS]    20 by default
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh

seconds=${1:-20}
work=$(mktemp -d)
clients=

clean_up() {
    [[ -z $clients ]] || kill -KILL "$clients" 2>/dev/null || true
    node_end_if_alive "$work/node"
    rm -rf "$work"
}
trap clean_up EXIT

# Retention runs often, so that it has an effect within the time.
node_take_port
first_port=$port
node_take_port
node_start "$work/node" "$first_port" "$port" --override log.retention.check.interval.ms=1000 \
    --override log.initial.task.delay.ms=500

# The clients exit with status 0 only if their history is valid.
bin/seedlog workload --bootstrap "localhost:$first_port" --history "$work/history.edn" --for "${seconds}s" \
    >"$work/node/client" 2>"$work/log" &
clients=$!
for _ in 1 2; do
    sleep $((seconds / 3))
    node_kill9 "$work/node"
    node_start_again "$work/node"
done
wait "$clients" || { tail -n 50 "$work/log" >&2; node_fail "$work/node" "the clients' history is not valid"; }
clients=

bin/seedlog check "$work/history.edn" || fail "'check' says something else than the run"
grep -q ':f :send' "$work/history.edn" && grep -q ':f :poll' "$work/history.edn" || fail "the clients did not work"
grep -q ':type :ok.*:commit-from' "$work/history.edn" || fail "no transaction was committed"
cat "$work/node/client"
echo "clients of a real node saw what they were promised, though it was killed twice"
