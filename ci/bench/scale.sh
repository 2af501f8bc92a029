#!/usr/bin/env bash
# Plots cost against size for Apache Kafka and Seedlog. See specs/results/performance.md.
#
#   ci/bench/scale.sh [OPTIONS] [CURVE[=SIZE,...]]...      the default is all curves
#
# Curves:
#   shards=1,4,14                      shards per node, under a light production workload
#   partitions=100,1000,10000          partitions per broker, loaded and idle
#   connections=100,1000,10000         connections that wait in fetches
#   controller=20000,100000,400000     partitions in a real controller, with 200 stand-in brokers
# Options:
#   --targets 'kafka seedlog'          a target can also be the path of another bin/seedlog
#   --results DIR                      receives a .tsv file per point, table.md and chart.svg
#                                      (default: target/bench/scale)
#   --warm-up 240                      the limit for each warm-up, in seconds
#
# A run starts no new point after ten minutes, so that it ends within twenty. It skips the points that DIR already has,
# so repeat the command until no points remain.
set -euo pipefail
caller=$PWD
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

if [[ " $* " == *' --help '* ]]; then
    sed -n '2,/^set/s/^# \{0,1\}//p' ci/bench/scale.sh
    exit
fi
bench_main -Xmx1g "-Dbench.caller=$caller" dev.seedlog.ci.bench.ScaleBenchmark "$@"
