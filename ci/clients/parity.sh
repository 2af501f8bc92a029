#!/usr/bin/env bash
# Runs the same overloaded deployment on Apache Kafka and on Seedlog, and fails if a client is worse off on Seedlog.
# specs/testing/README.md describes the workload.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export PARITY_REPORT=$folder/kafka.tsv
SEEDLOG_CI_TARGET=kafka ci/clients/run.sh parity-on-3-nodes
SEEDLOG_CI_TARGET=seedlog ci/clients/run.sh parity-on-3-nodes
