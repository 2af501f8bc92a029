#!/usr/bin/env bash
# Measures the start of an embedded cluster in a warm JVM, beside Kafka's KafkaClusterTestKit. It takes two minutes.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/testkit.sh
source ci/lib/testkit.sh

build_testkit
maven_with_testkit ci/bench/embedded -q test | grep -v -e '^Bootstrap metadata' -e '^Formatting'
