#!/usr/bin/env bash
# Runs Kafka's Java clients against three nodes in network namespaces, through a DNS outage, a frozen disk, address
# changes and a vanished host. GrayFailureCheck.java has the scenario. Needs root and loop devices.
#
#   ci/cluster/gray-failures.sh [seedlog|kafka]
#
# The logs and the history stay in target/gray-failures.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh

work=$PWD/target/gray-failures/${1:-seedlog}
export SEEDLOG_OPTS=-XX:TieredStopAtLevel=1 KAFKA_HEAP_OPTS=-Xmx256m
if [[ ${2:-} != --isolated ]]; then
    need ip iproute2
    need dnsmasq dnsmasq-base
    need mkfs.ext4 e2fsprogs
    bin/seedlog version
    rm -rf "$work"
    ./mvnw -q -B -ntp -f ci/clients/kafka-tools/pom.xml dependency:build-classpath -Dmdep.outputFile="$work/kafka.classpath"
    # Interfaces and mounts disappear with these namespaces.
    exec unshare --net --mount ci/cluster/gray-failures.sh "${1:-seedlog}" --isolated
fi

CHECK_LIBRARIES=$(<"$work/kafka.classpath")
# shellcheck disable=SC2154
trap 'for disk in "$work"/disk-?; do fsfreeze --unfreeze "$disk" 2>/dev/null || true; done' EXIT
exec_cluster_check GrayFailureCheck "$work" "$1" "$CHECK_LIBRARIES" &
wait $!
