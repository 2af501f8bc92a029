#!/usr/bin/env bash
# Simulates large clusters, and prints their counts.
#
#   ci/sim/scale.sh                       30 brokers with 3,000 partitions grow, lose a rack and shrink, and must end
#                                         balanced; see specs/results/performance.md#large-clusters
#   ci/sim/scale.sh BROKERS PARTITIONS    a controller failover and a rolling restart, with a 6 GB heap
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

[[ $* =~ ^([0-9]+\ [0-9]+000)?$ ]] || fail "usage: ci/sim/scale.sh [BROKERS PARTITIONS], with partitions in multiples of 1000"
LIMIT_MINUTES=18
mkdir -p target/scale
build_sim_tests target/scale/build.log
if (($# == 0)); then
    run_sim_program "$LIMIT_MINUTES" -Xmx2g dev.seedlog.sim.scale.Scale || fail "the large cluster"
else
    run_sim_program "$LIMIT_MINUTES" -Xmx6g dev.seedlog.sim.scale.LargestCluster "$@" || fail "the cluster of $1 brokers"
fi
