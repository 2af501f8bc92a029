#!/usr/bin/env bash
# Runs the simulator's seeds with Kafka's Java clients in place of Seedlog's. One seed in ten runs twice.
#
#   ci/sim/real-client-seeds.sh 4.4.0 1..24      a version of kafka-clients, and seeds: 7, 1..24 or 1,11
#   ci/sim/real-client-seeds.sh 3.9.1 FILE       the same for a saved plan
#
# Additional arguments go to Maven:
#   -Dseedlog.shrink=200          shrinks each failure, with at most so many runs
#   -Dseedlog.client=consumer-0   prints the debug log of the clients that match this pattern
set -euo pipefail
root=$(dirname "$0")/../..
# shellcheck source=ci/lib/common.sh
source "$root/ci/lib/common.sh"

(($# >= 2)) || fail "usage: $0 VERSION SEEDS|FILE [MAVEN OPTION]..."
range='[0-9]+(\.\.[0-9]+)?'
if [[ $2 =~ ^$range(,$range)*$ ]]; then
    choice=-Dseedlog.seeds=$2
else
    [[ -f $2 ]] || fail "$2 is neither a range of seeds, such as 1..24, nor a file"
    choice=-Dseedlog.plan=$(realpath "$2")
fi
cd "$root"
./mvnw -q -B -ntp package -pl sim/apps -am '-Dtest=RealClientSeedsTest#chosen*' \
    -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.redirectTestOutputToFile=false -Dseedlog.log.level=off \
    "-Dclients.version=$1" "$choice" "${@:3}"
