#!/usr/bin/env bash
# Measures tiered storage on two brokers, with SeaweedFS on loopback: CPU time, reads from the bucket, the latency of a
# producer beside them, a new replica, and the requests to the store. It takes about 10 minutes, and 10 GB of disk.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/lib/s3.sh
source ci/lib/s3.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

work=$(mktemp -d)
trap 's3_kill "$work/store"; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM

bench_prepare
s3_start "$work/store"
bench_scenario "$work" tiering seedlog "127.0.0.1:$(sed -n 's/^-metricsPort=//p' "$work/store/ports")"
