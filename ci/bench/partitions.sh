#!/usr/bin/env bash
# Measures how long one node takes to create many partitions, and to recover them after SIGKILL: until all have a
# leader, and until each has acknowledged a record. Also shows the node's memory, open files and CPU time. Prints one
# table for both systems.
#
#   ci/bench/partitions.sh                      10 topics of 1,000 partitions; Apache Kafka, then Seedlog
#   ci/bench/partitions.sh TOPICS PARTITIONS    this many topics, each with this many partitions
#   ci/bench/partitions.sh --targets seedlog    one of them
#
# A file system may avoid the inodes of deleted files for minutes. Then each new file takes half a millisecond. So the
# script deletes its files only at the end, and a second run right after the first one is slower.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

targets=(kafka seedlog) counts=()
while (($# > 0)); do
    case $1 in
        --targets) read -r -a targets <<<"$2"; shift ;;
        [0-9]*) counts+=("$1") ;;
        *) sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2; exit 2 ;;
    esac
    shift
done
topics=${counts[0]:-10} partitions=${counts[1]:-1000}

out=target/bench
figures=$out/partitions.tsv
mkdir -p "$out"
: >"$figures"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

bench_prepare
for target in "${targets[@]}"; do
    echo "$target: $topics topics of $partitions partitions" >&2
    bench_scenario "$work" partitions "$target" "$topics" "$partitions" >>"$figures"
done
echo "$topics topics of $partitions partitions; created: since they were asked for; back: ready since SIGKILL, the others"
echo "since then; CPU time since the process began"
awk -v labels="${targets[*]}" -f ci/bench/table.awk "$figures"
