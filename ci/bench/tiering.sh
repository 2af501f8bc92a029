#!/usr/bin/env bash
# Measures tiered storage on two brokers, with SeaweedFS on loopback: CPU time, reads from the bucket, the latency of a
# producer beside them, a new replica, and the requests to the store. It takes about 10 minutes, and 10 GB of disk.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/lib/seaweedfs.sh
source ci/lib/seaweedfs.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh

work=$(mktemp -d)
end() {
    local folder
    for folder in 1 2 1/controller; do node_end_if_alive "$work/$folder"; done
    seaweedfs_kill "$work/store"
    rm -rf "$work"
}
trap end EXIT
trap 'exit 130' INT TERM

bench_prepare
seaweedfs_start "$work/store"
overrides=()
for setting in "url=s3://$SEAWEEDFS_BUCKET" "endpoint=$SEAWEEDFS_ENDPOINT" "access.key.id=$SEAWEEDFS_KEY_ID" \
    "secret.access.key=$SEAWEEDFS_SECRET"; do
    overrides+=(--override "seedlog.remote.storage.$setting")
done
overrides+=(--override remote.log.manager.task.interval.ms=1000 --override log.retention.check.interval.ms=1000
    --override log.segment.delete.delay.ms=1000)
node_take_port; controller_port=$port
node_take_port; first_port=$port
node_start_apart "$work/1" "$first_port" "$controller_port" "${overrides[@]}"
node_take_port
node_start "$work/2" "$port" "$controller_port" "${overrides[@]}" --override node.id=2 --override process.roles=broker \
    --override "controller.quorum.voters=100@localhost:$controller_port" \
    --override controller.listener.names=CONTROLLER --override "listeners=$(node_listeners "$port")"
"$java" -Xmx1g -Dorg.slf4j.simpleLogger.defaultLogLevel=error -cp "$BENCH_CLASSPATH" \
    dev.seedlog.ci.bench.Tiering "localhost:$first_port" \
    "$(<"$work/1/pid")" "127.0.0.1:$(sed -n 's/^-metricsPort=//p' "$work/store/ports")" 2>"$work/1/client" \
    || node_fail "$work/1" "the benchmark"
