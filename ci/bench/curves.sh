#!/usr/bin/env bash
# Measures the broker's CPU time per record, by the number of partitions (10 to 10,000) and of connections (1 to 1,000),
# on one node and with identical requests (see Curve.java). Prints microseconds of CPU time per record: for
# producing only, and while a consumer also reads all partitions.
#
#   ci/bench/curves.sh                         Apache Kafka, then Seedlog
#   ci/bench/curves.sh --targets 'seedlog'     one of them
#   ci/bench/curves.sh --records N             records per point. The default, 4,000,000, is so large that the JIT
#                                              compiler has little effect
#   ci/bench/curves.sh partitions              only this curve: partitions or connections
#
# All figures stay in target/bench/curves.tsv: target, curve, count, produced, produced and consumed.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

targets=(kafka seedlog) curves=() records=4000000
while (($# > 0)); do
    case $1 in
        --targets) read -r -a targets <<<"$2"; shift ;;
        --records) records=$2; shift ;;
        partitions | connections) curves+=("$1") ;;
        *) sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2; exit 2 ;;
    esac
    shift
done
((${#curves[@]} > 0)) || curves=(partitions connections)

out=target/bench
mkdir -p "$out"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

counts_of() {
    case $1 in
        partitions) echo 10 100 1000 10000 ;;
        connections) echo 1 10 100 1000 ;;
    esac
}

measure() {
    local target=$1 curve=$2 count=$3 figures
    figures=$(bench_scenario "$work" curves "$target" "$curve" "$count" "$records")
    printf '%s\t%s\t%s\t%s\n' "$target" "$curve" "$count" "${figures/ /$'\t'}" >>"$out/curves.tsv"
    printf '%-8s %6s %-12s %8s us/record produced %8s produced and consumed\n' "$target" "$count" "$curve" $figures
}

bench_prepare
for target in "${targets[@]}"; do
    for curve in "${curves[@]}"; do
        for count in $(counts_of "$curve"); do measure "$target" "$curve" "$count"; done
    done
done
