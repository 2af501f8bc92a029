#!/usr/bin/env bash
# Builds and tests a copy of the sources with the newest JDK with long-term support that is installed.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

JAVA_HOME=$(jdk_home 25)
[[ -n $JAVA_HOME ]] || JAVA_HOME=$(jdk_home 21)
[[ -n $JAVA_HOME ]] || { echo "note: there is no JDK 21 or 25 here"; exit 0; }
export JAVA_HOME
"$JAVA_HOME/bin/java" -version 2>&1 | sed -n 1p

copy=target/newest-jdk
rm -rf "$copy"
copy_sources "$copy"
# Comparisons with Apache Kafka have the same result in every JVM. So have seeds, as ci/sim/determinism.sh shows.
verify "$copy" -DexcludedGroups=slow,apache-kafka,whole-runs -Dspotless.check.skip
rm -rf "$copy"
