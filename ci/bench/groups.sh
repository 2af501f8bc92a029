#!/usr/bin/env bash
# Measures consumer groups on one node with default settings: the rebalances of 100 of Kafka's consumers, with both
# protocols, and the broker's CPU time for 10,000 members. Prints one table for both systems, in about 10 minutes.
#
#   ci/bench/groups.sh            Apache Kafka, then Seedlog
#   ci/bench/groups.sh seedlog    one of them
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

targets=(kafka seedlog)
(($# == 0)) || targets=("$@")
figures=target/bench/groups.tsv
work=$(mktemp -d)
node=$work/none
trap 'node_end_if_alive "$node"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

# client CASE CLASS ARGUMENT...: adds the figures that a program prints
client() {
    echo "$target: $1" >&2
    "$java" -Xmx1500m -Dorg.slf4j.simpleLogger.defaultLogLevel=error -cp "$BENCH_CLASSPATH" \
        "dev.seedlog.ci.bench.$2" "${@:3}" >"$node/client.out" 2>"$node/client" || node_fail "$node" "$target, $1"
    awk -v prefix="1\t$target\t$1" '{ print prefix "\t" $1 "\t" $2 }' "$node/client.out" >>"$figures"
}

bench_prepare
: >"$figures"
for target in "${targets[@]}"; do
    node=$work/$target
    bench_use_target "$target"
    node_take_port; broker_port=$port
    node_take_port
    node_start "$node" "$broker_port" "$port"
    client consumer Rebalances "localhost:$broker_port" consumer
    client classic Rebalances "localhost:$broker_port" classic
    client large LargeGroup "$broker_port" "$(<"$node/pid")"
    node_end_if_alive "$node"
done
awk -v labels="${targets[*]}" -f ci/bench/table.awk "$figures"
