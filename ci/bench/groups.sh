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
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

targets=(kafka seedlog)
(($# == 0)) || targets=("$@")
figures=target/bench/groups.tsv
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

bench_prepare
: >"$figures"
for target in "${targets[@]}"; do
    echo "measuring $target" >&2
    bench_scenario "$work" groups "$target" >>"$figures"
done
awk -v labels="${targets[*]}" -f ci/bench/table.awk "$figures"
