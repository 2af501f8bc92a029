#!/usr/bin/env bash
# Runs a sweep, which tries one file fault, operator error, oversized input or flood at a time (specs/testing/README.md). Each
# case prints one line as soon as it is decided. The table of all outcomes is written to target/sweep.
#
#   ci/sim/sweep.sh                                 samples all file faults
#   ci/sim/sweep.sh 'STOPPED plain-0/.*, no file'   runs all cases whose line matches a pattern
#   ci/sim/sweep.sh --operator-errors [PATTERN]     operator errors
#   ci/sim/sweep.sh --sizes [PATTERN]               client-controlled sizes
#   ci/sim/sweep.sh --overload [PATTERN]            request floods
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

LIMIT_MINUTES=40
program=(dev.seedlog.sim.sweep.Sweep) page=file-faults.md
if [[ ${1:-} == --operator-errors ]]; then
    program=(dev.seedlog.sim.sweep.OperatorErrorSweep) page=operator-errors.md
    shift
elif [[ ${1:-} == --sizes ]]; then
    # Two trials run at a time. The simulated disks are in the heap, and a trial stores up to 1 GB.
    program=(-Xmx5g -XX:ActiveProcessorCount=2 dev.seedlog.specs.broker.tenant.SizeSweep)
    page=sizes.md test_module=specs/integration-tests
    shift
elif [[ ${1:-} == --overload ]]; then
    program=(-Xmx3g -XX:ActiveProcessorCount=2 dev.seedlog.specs.broker.tenant.OverloadSweep)
    page=overload.md test_module=specs/integration-tests
    shift
fi
mkdir -p target/sweep
build_sim_tests target/sweep/build.log
run_sim_program "$LIMIT_MINUTES" "${program[@]}" "$@" >"target/sweep/$page" || fail "the sweep"
echo "Wrote target/sweep/$page"
