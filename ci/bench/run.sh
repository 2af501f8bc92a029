#!/usr/bin/env bash
# Compares Seedlog with Apache Kafka and with the floor, in warm pairs on this host. specs/results/performance.md has
# the method. Prints a Markdown table, also if the run is cut off. Figures, table and chart stay in target/bench.
#
#   ci/bench/run.sh [OPTIONS] [CASE...]
#
#   --nodes '1 3'      the sizes of the clusters
#   --targets 'kafka seedlog floor'
#                      the systems; ratios refer to the first. Others: flushed (seedlog.fsync.acks=true),
#                      kafka-flushed (flush.messages=1), authorized (ACLs), kafka-tls, seedlog-tls, or the path of
#                      another checkout's bin/seedlog
#   --shards '1 4'     measures each Seedlog with each number of shards, instead of its default
#   --partitions 6     the partitions of a case's topic
#   --producers 200    in the case wide, the producers that write to each partition; 1450 take 1 GB of heap
#   --pairs 3          how often each system is started, and how often it has a turn at each case
#   --seconds 3        the longest time of a load
#   --warm-up 40       the longest warm-up of a system, in seconds for each node
#   --profile DIR      records Seedlog's first node in each case with JFR
#   --report           measures nothing, and reports the figures of the last run
#
# The default cases are prepared-1024, sustained-1024 and produce-1024. SIZE is the bytes of a record. Batches have
# 16 KiB, or 256 KiB with -large.
#
#   prepared-SIZE[-large]        the load generator, as fast as the system responds
#   sustained-SIZE[-large]       the load generator, at the highest rate with p99 under 10 ms
#   produce-SIZE[-large][-lz4]   Kafka's producer
#   consume-SIZE[-large]         Kafka's consumer
#   latency                      single records from Kafka's producer to its consumer
#   all                          eleven of these
#   producers-COUNT              so many of Kafka's producers send 1 KiB records with keys, as fast as they can
#   paced-COUNT                  the same, at 1,000 records per second in total
#   txn-RECORDS-PRODUCERS        transactions of so many records, one after the other for each producer
#   txn-transform                transactions that copy records and commit their offsets
#   transactions                 seven of these
#   queue-CONSUMERS-PARTITIONS[-GROUPS]
#                                Kafka's share consumers work off a backlog
#   queue-latency                single records from Kafka's producer to the acknowledgement of a share consumer
#   queues                       five of these
#   wide                         one node with 4,000 partitions: a light load, creation, deletion, growth, a kill
#   ssl-engine                   the JDK's SSLEngine alone, as the floor of TLS
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

if [[ " $* " == *' --help '* ]]; then
    sed -n '2,/^set/s/^# \{0,1\}//p' "$0"
    exit
fi
bench_main -Xms512m -Xmx512m "-Dbench.commit=$(git describe --always --dirty 2>/dev/null || echo unknown)" \
    dev.seedlog.ci.bench.Benchmark "$@"
