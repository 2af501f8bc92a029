#!/usr/bin/env bash
# Measures how often seeds detect planted bugs per CPU hour; see specs/results/performance.md#simulator.
# If a run is interrupted, running it again at the same commit continues with the remaining bugs.
#
#   ci/sim/benchmark.sh                  the twelve bugs of the benchmark, in about 100 CPU minutes
#   ci/sim/benchmark.sh BUG...           these bugs, which bin/plant lists
#   CPU_SECONDS=60 ci/sim/benchmark.sh   sets the CPU time per bug; the default is 480
#   FROM=1 ci/sim/benchmark.sh           sets the first seed; use other seeds than the default for tuning
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

(($#)) || set -- MIN_ISR_IGNORED LOST_DISK_OVERLOOKED END_TOLD_TOO_EARLY OLD_EPOCH_RESUMED EARLIER_EPOCH_COUNTED \
    SWAP_DISCARDED FLUSH_ERROR_SWALLOWED JOIN_AWAITED_TOO_LONG REPEATED_COMMIT_FENCED ABORTED_OFFSETS_COMMITTED \
    STORED_RANGES_DROPPED LATE_MANIFEST_WINS
export CPU_SECONDS=${CPU_SECONDS:-480} FROM=${FROM:-5000000000}
out=$PWD/target/benchmark/$(git rev-parse --short HEAD)-$FROM-$CPU_SECONDS
mkdir -p "$out"
build_sim_tests "$out/build.log"

# measure BUG: prints the bug's result. Each bug has its own seeds, so that the counts are independent.
measure() {
    local log=$out/$1.log offset
    read -r offset _ < <(cksum <<<"$1")
    grep -s "^$1 " "$log" && return
    run_sim_program $((CPU_SECONDS / 10 + 5)) -Xms1g -XX:ReservedCodeCacheSize=400m -XX:TieredStopAtLevel=1 \
        -XX:CompileThresholdScaling=0.2 -XX:C1InlineStackLimit=40 \
        dev.seedlog.sim.mutant.SeedBenchmark "$1" $((FROM + offset)) "$CPU_SECONDS" >"$log" 2>&1
    grep "^$1 " "$log"
}

export -f run_sim_program measure
export out
printf '%-28s %6s %6s %10s %12s\n' bug "CPU s" seeds detections "per CPU hour"
xargs -P "$(nproc)" -n 1 bash -c 'measure "$1"' measure <<<"$*" || fail "a measurement failed; the logs are in $out"
! grep -h "also fails without the bug" "$out"/*.log || fail "these seeds fail without a planted bug"
