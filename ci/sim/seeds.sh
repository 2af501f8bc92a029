#!/usr/bin/env bash
# Runs simulated clusters. Each seed has kills, power failures, pauses, and faults of clocks, networks and disks, and
# the history of its clients is checked. One seed in 50 runs twice. A seed with a known failure is skipped, as
# specs/regressions/open/README.md explains. The arguments are those of `seedlog sim`:
#
#   ci/sim/seeds.sh --seeds 1..100     the seeds of the gate
#   ci/sim/seeds.sh --seeds 1..300 --focus everything --require-coverage
#                                      also fails if a fault, situation or rare path never occurred
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# The launcher sizes the heap of the simulator by its jobs.
unset KAFKA_HEAP_OPTS

mkdir -p target/plans
# The lines of good seeds would hide the failures.
bin/seedlog sim "$@" --jobs "$(nproc)" --verify-determinism --skip-open specs/regressions/open --save-in target/plans \
    | grep --line-buffered -vE '^(seed [0-9]+ +ok |run +verdict |$)' || fail "some seeds are not fine"
