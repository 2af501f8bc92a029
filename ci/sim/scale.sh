#!/usr/bin/env bash
# Simulates 30 brokers in three racks with 3,000 partitions. The cluster grows by ten brokers, loses a rack and shrinks,
# and must end even and at rest. Prints the tables of "A large cluster" in specs/results/benchmarks.md.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

LIMIT_MINUTES=12
mkdir -p target/scale
build_sim_tests target/scale/build.log
run_sim_program "$LIMIT_MINUTES" -Xmx2g dev.seedlog.sim.scale.Scale || fail "the large cluster"
