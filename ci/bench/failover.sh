#!/usr/bin/env bash
# Measures for how long no record is acknowledged after one of three nodes is killed. Each node is a broker and a
# controller. A partition is on all of them, with min.insync.replicas=2, and Kafka's producer uses acks=all and its
# defaults. SIGKILL hits, one after the other, the partition's leader, the active controller, a node that is both, and a
# follower. Prints the longest time between two acknowledgements for each case, in milliseconds.
#
#   ci/bench/failover.sh                   Seedlog, three rounds
#   ci/bench/failover.sh --rounds N        N rounds
#   ci/bench/failover.sh --target kafka    Apache Kafka instead of Seedlog
#   ci/bench/failover.sh CASE...           only these cases: leader, controller, both, follower
#
# All figures stay in target/bench/failover.tsv: round, target, case, milliseconds.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

rounds=3 target=seedlog cases=()
while (($# > 0)); do
    case $1 in
        --rounds) rounds=$2; shift ;;
        --target) target=$2; shift ;;
        leader | controller | both | follower) cases+=("$1") ;;
        *) sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2; exit 2 ;;
    esac
    shift
done
((${#cases[@]} > 0)) || cases=(leader controller both follower)

out=target/bench
mkdir -p "$out"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

bench_prepare
bench_scenario "$work" failover "$target" "$rounds" "${cases[@]}" | tee -a "$out/failover.tsv" \
    | while read -r round _ role gap; do
        echo "round $round, $target, $role killed: no acknowledgement for $gap ms"
    done
