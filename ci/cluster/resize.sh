#!/usr/bin/env bash
# Scales a real cluster out, restarts it and scales it in, under load. ResizeCheck.java has the scenario.
#
#   ci/cluster/resize.sh [SEED]
#
# The logs and the history stay in target/resize.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh

export SEEDLOG_OPTS=-XX:TieredStopAtLevel=1 KAFKA_HEAP_OPTS=-Xmx256m
bin/seedlog version
rm -rf target/resize
exec_cluster_check ResizeCheck target/resize "${1:-1}"
