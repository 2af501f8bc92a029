#!/usr/bin/env bash
# Prints what the simulator does not check, and why; see specs/testing/fault-injection.md#excuses.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

mkdir -p target
build_sim_tests target/excuses-build.log
run_sim_program 1 dev.seedlog.sim.report.ExcuseList
