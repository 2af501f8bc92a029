#!/usr/bin/env bash
# Measures one system under a production workload: three nodes, acks=all, TLS, and Kafka's producers and a consumer
# group at a fixed rate. With the defaults, a run takes at most 20 minutes. See specs/results/performance.md.
#
#   ci/bench/production.sh [OPTIONS] seedlog | kafka | PATH/bin/seedlog    start and measure a local cluster
#   ci/bench/production.sh [OPTIONS] --bootstrap-server HOST:PORT          measure an existing cluster
#   ci/bench/production.sh [--results DIR] --report [FILE.tsv...]          combine runs (default: all runs in DIR)
#
# Results:
#   --results DIR          receives a .tsv file per run, table.md and chart.svg (default: target/bench/production)
#   --label NAME           the system's name in the report. Runs with the same label are repetitions, and ratios are
#                          relative to the first label.
# Workload:
#   --rate 4000            1 KiB records per second, for all producers together
#   --partitions 100
#   --producers 4
#   --consumers 2          the number of consumer group members
#   --command-config FILE  Kafka client properties, such as TLS and SASL settings or linger.ms
# Duration, in seconds:
#   --warm-up 600          the warm-up limit. An existing cluster is warmed up for the entire time (default: 120).
#   --seconds 180          the steady state phase, whose records are also the backlog for the catch-up phase
#   --catch-up 120         the limit for reading the backlog; 0 skips the phase
#   --smoke                short for --warm-up 10 --seconds 10 --catch-up 10
# Local clusters only (their data is stored in TMPDIR):
#   --shards 4             the number of shards per Seedlog node
#   --config NAME=VALUE    an additional broker setting; repeatable
#   --jvm-options '...'    additional JVM options for the nodes, which then get 15 s to write profiles at exit
#   --profile DIR          records each node with JFR during the steady state phase
set -euo pipefail
caller=$PWD
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

if [[ " $* " == *' --help '* ]]; then
    sed -n '2,/^set/s/^# \{0,1\}//p' ci/bench/production.sh
    exit
fi
bench_main -Xms512m -Xmx2g "-Dbench.caller=$caller" dev.seedlog.ci.bench.ProductionBenchmark "$@"
