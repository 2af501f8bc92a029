#!/usr/bin/env bash
# MirrorMaker 2 copies records and the offsets of a group from one node to another, while both are killed. Arguments:
# bootstrap address, folder of the node. TOOLS_JAVA is the command of Java, TOOLS_CLASSPATH has MirrorMaker,
# TOOLS_CONSUMER is the class path of Kafka's tools.
set -euo pipefail
cd "$(dirname "$0")/../../.."
bootstrap=$1 folder=$2
# shellcheck source=ci/clients/lines.sh
source ci/clients/lines.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
read -r -a java <<<"$TOOLS_JAVA"
readonly MANY=500 PATIENCE=120
mirror='' target=$folder/target
trap 'kill -KILL $mirror 2>/dev/null || true; node_end_if_alive "$target"; rm -rf "$scratch"' EXIT

tool() { "${java[@]}" "-Dorg.slf4j.simpleLogger.logFile=$folder/client" -cp "$TOOLS_CONSUMER" "org.apache.kafka.tools.$1" "${@:2}"; }
produce() { tool ConsoleProducer --bootstrap-server "$bootstrap" --topic orders --command-property acks=all; }
consume() {
    tool consumer.ConsoleConsumer --bootstrap-server "$@" --from-beginning --isolation-level read_committed 2>>"$folder/client"
}

node_take_port
there=$port
node_take_port
node_start "$target" "$there" "$port"
there=localhost:$there

seq $MANY | produce
consume "$bootstrap" --topic orders --group shop --max-messages $MANY --timeout-ms 20000 >/dev/null
cat >"$scratch/mirror.properties" <<END
clusters=here,there
here.bootstrap.servers=$bootstrap
there.bootstrap.servers=$there
here->there.enabled=true
here->there.topics=orders
here->there.groups=shop
there->here.enabled=false
replication.factor=-1
checkpoints.topic.replication.factor=-1
heartbeats.topic.replication.factor=-1
offset-syncs.topic.replication.factor=-1
offset.storage.replication.factor=-1
status.storage.replication.factor=-1
config.storage.replication.factor=-1
sync.group.offsets.enabled=true
sync.group.offsets.interval.seconds=1
emit.checkpoints.interval.seconds=1
refresh.topics.interval.seconds=2
refresh.groups.interval.seconds=2
offset.lag.max=0
plugin.discovery=service_load
END
"${java[@]}" "-Dorg.slf4j.simpleLogger.logFile=$folder/client" -cp "$TOOLS_CLASSPATH" \
    org.apache.kafka.connect.mirror.MirrorMaker "$scratch/mirror.properties" >"$folder/mirror" 2>&1 &
mirror=$!

mirrored() { consume "$there" --topic here.orders --timeout-ms 3000 | sort -nu | wc -l; }
await_mirrored() {
    local deadline=$((SECONDS + PATIENCE))
    until [[ $(mirrored) == "$1" ]]; do
        ((SECONDS < deadline)) || fail "$(mirrored) of $1 records were mirrored"
        sleep 0.5
    done
}
await_mirrored $MANY
ci/lib/restart-node "$folder" kill
ci/lib/restart-node "$target" kill
seq $((MANY + 1)) $((2 * MANY)) | produce
await_mirrored $((2 * MANY))
lag() {
    tool consumer.group.ConsumerGroupCommand --bootstrap-server "$there" --describe --group shop 2>>"$folder/client" \
        | awk '$2 == "here.orders" { committed += $4 } END { print committed + 0 }'
}
deadline=$((SECONDS + PATIENCE))
until (($(lag) >= MANY)) || ((SECONDS >= deadline)); do sleep 0.5; done
check $MANY "$(lag)" "offsets of the group at the target"
kill -TERM "$mirror"
wait "$mirror" || true
mirror=
done_with "MirrorMaker 2 copied $((2 * MANY)) records and the offsets of a group, through kills of both nodes"
echo "PASS kafka-mirror"
