#!/usr/bin/env bash
# Migrates a real cluster to this Seedlog build and rolls back, under load. RollingMigrationCheck.java has the scenario.
#
#   ci/cluster/migrate.sh kafka VERSION [SEED]     such as 3.9.1
#   ci/cluster/migrate.sh seedlog [COMMIT [SEED]]  by default, the last release in specs/releases
#
# The logs and the history stay in target/migrate.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh
# shellcheck source=ci/lib/release.sh
source ci/lib/release.sh

if [[ ${1:?kafka or seedlog} == seedlog ]]; then
    version=${2:-$(last_release)}
    original=$(build_release "$version")
else
    version=${2:?a Kafka version} original=$2
fi
work=target/migrate/$1-$version
export SEEDLOG_OPTS=-XX:TieredStopAtLevel=1
bin/seedlog version
rm -rf "$work"
exec_cluster_check RollingMigrationCheck "$work" "$1" "$original" "${3:-1}"
