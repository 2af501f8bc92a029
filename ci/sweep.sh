#!/usr/bin/env bash
# Runs a sweep of specs/FAULTS.md: one fault in one file of one node, or one operator error. Each case prints one line
# as soon as it is decided.
#
#   ci/sweep.sh                                 runs each kind of file, field and fault, and writes specs/results/file-faults.md
#   ci/sweep.sh 'STOPPED plain-0/.*, no file'   runs all cases whose line matches a pattern
#   ci/sweep.sh --operator-errors [PATTERN]     the same for operator errors; writes specs/results/operator-errors.md
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=ci/lib.sh
source ci/lib.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

LIMIT_MINUTES=40
program=Sweep page=file-faults.md
if [[ ${1:-} == --operator-errors ]]; then
    program=OperatorErrorSweep page=operator-errors.md
    shift
fi
mkdir -p target/sweep
build_sim_tests target/sweep/build.log
run_sim_program "$LIMIT_MINUTES" "dev.seedlog.sim.sweep.$program" "$@" >"target/sweep/$page" || fail "the sweep"
(($# > 0)) || cp "target/sweep/$page" "specs/results/$page"
