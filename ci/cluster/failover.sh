#!/usr/bin/env bash
# Tests real clients during failovers, on clusters of three nodes: clients of ci/clients/run.sh, Kafka's
# VerifiableProducer and VerifiableConsumer, and Kafka's tools for clusters. The active controller, which also leads
# partitions, is stopped and restarted. Then it is killed and restarted, and another node right after it. One client has
# three brokers and three separate controllers, where one of each ends at the same time. No acknowledged record may be
# lost, duplicated or reordered. FailoverCheck.java runs the clusters and the failovers.
set -euo pipefail
cd "$(dirname "$0")/../.."
exec ci/clients/run.sh --on-cluster
