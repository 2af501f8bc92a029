#!/usr/bin/env bash
# Runs the sweep of specs/FAULTS.md: one fault in one file of one node, for each kind of file, field and fault. Each case
# prints one line as soon as it is decided.
#
#   ci/sweep.sh                                 runs each kind, and writes specs/SWEEP.md
#   ci/sweep.sh 'STOPPED plain-0/.*, no file'   runs all cases whose line matches a pattern
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=ci/lib.sh
source ci/lib.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

LIMIT_MINUTES=40
mkdir -p target/sweep
build_sim_tests target/sweep/build.log
run_sim_program "$LIMIT_MINUTES" dev.seedlog.sim.sweep.Sweep "$@" >target/sweep/SWEEP.md || fail "the sweep"
(($# > 0)) || cp target/sweep/SWEEP.md specs/SWEEP.md
