#!/usr/bin/env bash
# Runs a checkout's commands with --json against two of its brokers, because no reference page lists the fields.
#
#   ci/build/surface/run-commands.sh CHECKOUT FOLDER
#
# Writes FOLDER/json/COMMAND for each command, and a broker's metrics to FOLDER/metrics. Both arguments are absolute.
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh

cd "$1"
out=$2
# The default budgets are fractions of the heap.
export KAFKA_HEAP_OPTS='-Xms512m -Xmx512m'
# Otherwise, a checkout may build its class cache while the script waits for the node.
export SEEDLOG_CDS=off

# run COMMAND ARGUMENT...: appends the command's JSON to its file. Skips a command that this checkout does not have.
# Exit status 1 is a negative result, such as an unhealthy cluster.
run() {
    local -a words
    grep -qx "## seedlog $1" specs/reference/commands.md || return 0
    read -ra words <<<"$1"
    bin/seedlog "${words[@]}" "${@:2}" --json >>"$out/json/$1" 2>"$out/err" || (($? == 1)) \
        || fail "seedlog $* in $PWD: $(<"$out/err")"
}

# ask COMMAND ARGUMENT...: runs a command that connects to the cluster
ask() { run "$@" -b "localhost:$client_port"; }

# start_node ID PORT ARGUMENT...
start_node() {
    node_start "$out/node-$1" "$2" "$controller_port" "--override=node.id=$1" "${@:3}" \
        --override={seedlog.cluster.id=surface,seedlog.shards=1,controller.listener.names=CONTROLLER} \
        --override={"controller.quorum.voters=1@localhost:$controller_port","seedlog.remote.storage.url=$out/bucket"} \
        --override=authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer \
        --override={super.users=User:ANONYMOUS,remote.log.manager.task.interval.ms=500}
}

await_upload() {
    local deadline=$((SECONDS + 60))
    until bin/seedlog tier describe "$out/bucket" archive --json 2>&1 | grep '"end":1' >/dev/null; do
        ((SECONDS < deadline)) || fail "the broker in $PWD uploaded no segment"
    done
}

mkdir -p "$out/json"
trap 'node_end_if_alive "$out/node-1"; node_end_if_alive "$out/node-2"' EXIT
node_take_port && client_port=$port
node_take_port && controller_port=$port
node_take_port && metrics_port=$port
start_node 1 "$client_port" --override=process.roles=broker,controller \
    --override={seedlog.metrics.host=localhost,"seedlog.metrics.port=$metrics_port"}
ask 'topic create' archive -p 1 -r 1 -c remote.storage.enable=true -c local.retention.ms=1000
ask produce archive <<<old
# With a second broker, some budgets would depend on the partitions that each broker happens to lead.
curl --fail --silent --show-error --noproxy '*' --output "$out/metrics" "http://localhost:$metrics_port/metrics"
node_take_port
start_node 2 "$port" --override={process.roles=broker,"listeners=PLAINTEXT://localhost:$port"}

ask 'topic create' orders -p 1 -r 1 -c retention.ms=86400000
ask 'topic add-partitions' orders -n 1
ask produce orders -f json <<<'{"key": "alice", "value": "order-1", "headers": [{"key": "source", "value": "shop"}]}'
ask consume orders --group billing -n 1
ask 'topic list'
ask 'topic describe' orders
ask 'group list'
ask 'group describe' billing
ask 'group seek' billing --to start
ask status

ask 'config set' --topic orders retention.bytes=1000000
ask 'config get' --topic orders
ask 'config unset' --topic orders retention.bytes
ask 'acl create' --principal alice --producer --topic orders
ask 'acl list'
ask 'acl delete' --principal alice --producer --topic orders
ask 'user create' alice <<<first-password
ask 'user update' alice <<<second-password
ask 'user list'
ask 'user delete' alice

await_upload
run 'tier describe' "$out/bucket"
run 'tier describe' "$out/bucket" archive
run 'tier verify' "$out/bucket"
ask 'tier adopt'
ask 'migrate check'
ask 'debug bundle' --output "$out/bundle.zip"

ask 'topic set-replication-factor' orders 2
ask 'topic reassign-partition' orders 0 --to 1
ask 'topic reassign-partition' orders 0 --to 2
ask 'broker can-stop' 1
ask 'broker decommission' 2
ask 'broker maintenance' 2
ask balance
ask 'balance status'
ask 'balance cancel'
ask 'topic trim' orders --before end
ask 'group delete' billing
ask 'topic delete' orders

echo '{}' >"$out/plan.edn"
run replay "$out/plan.edn" --history "$out/history.edn"
run check "$out/history.edn"
