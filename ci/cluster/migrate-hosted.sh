#!/usr/bin/env bash
# Follows specs/guides/migrate.md from Kafka to Seedlog and back, under load. HostedMigrationCheck.java has the
# scenario. The logs stay in target/migrate-hosted.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh

work=$PWD/target/migrate-hosted
export KAFKA_HEAP_OPTS=-Xmx256m SEEDLOG_OPTS=-XX:TieredStopAtLevel=1
bin/seedlog version
rm -rf "$work"
./mvnw -q -B -ntp -f ci/clients/kafka-connect/pom.xml dependency:build-classpath "-Dmdep.outputFile=$work/classpath"
CHECK_LIBRARIES=$(<"$work/classpath")
exec_cluster_check HostedMigrationCheck "$work" "$CHECK_LIBRARIES"
