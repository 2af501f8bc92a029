#!/usr/bin/env bash
# Migrates a real cluster to this Seedlog build and rolls back, under load. RollingMigrationCheck.java has the scenario.
#
#   ci/cluster/migrate.sh kafka VERSION [SEED]     such as 3.9.1
#   ci/cluster/migrate.sh seedlog TAG [SEED]       a Seedlog release, or a commit that uses the same file formats
#
# The logs and the history stay in target/migrate.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh

work=target/migrate/${1:?kafka or seedlog}-${2:?a version or a commit}
export SEEDLOG_OPTS=-XX:TieredStopAtLevel=1
bin/seedlog version
rm -rf "$work"
exec_cluster_check RollingMigrationCheck "$work" "$1" "$2" "${3:-1}"
