# A worker of Kafka Connect in distributed mode, with exactly-once sources. Source it from the root of the checkout, with
# `bootstrap`, the node's `folder`, and PATIENCE in seconds. TOOLS_JAVA is the command of Java, TOOLS_CLASSPATH has
# Connect, TOOLS_CONSUMER is the class path of Kafka's tools. Each folder in `scratch`/plugins is a plugin.
# shellcheck shell=bash
# shellcheck source=ci/clients/lines.sh
source ci/clients/lines.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh

read -r -a java <<<"$TOOLS_JAVA"
worker='' rest=''
mkdir "$scratch/plugins"

start_worker() {
    node_take_port
    rest=http://localhost:$port
    cat >"$scratch/worker.properties" <<END
bootstrap.servers=$bootstrap
group.id=connect
key.converter=org.apache.kafka.connect.storage.StringConverter
value.converter=org.apache.kafka.connect.storage.StringConverter
config.storage.topic=connect-configs
offset.storage.topic=connect-offsets
offset.storage.partitions=3
status.storage.topic=connect-status
config.storage.replication.factor=-1
offset.storage.replication.factor=-1
status.storage.replication.factor=-1
exactly.once.source.support=enabled
scheduled.rebalance.max.delay.ms=0
offset.flush.interval.ms=1000
session.timeout.ms=6000
heartbeat.interval.ms=1000
reconnect.backoff.max.ms=200
plugin.discovery=service_load
plugin.path=$scratch/plugins
listeners=http://localhost:$port
END
    "${java[@]}" "-Dorg.slf4j.simpleLogger.logFile=$folder/client" -cp "$TOOLS_CLASSPATH" \
        org.apache.kafka.connect.cli.ConnectDistributed "$scratch/worker.properties" >>"$folder/worker" 2>&1 &
    worker=$!
}

stop_worker() {
    kill -TERM "$worker"
    wait "$worker" || true
    worker=
}

kill_worker() {
    kill -KILL "$worker"
    wait "$worker" 2>/dev/null || true
}

# connector NAME JSON: creates a connector, as soon as the worker accepts it
connector() {
    local deadline=$((SECONDS + PATIENCE))
    until curl --silent --fail --max-time 20 --request PUT --header 'Content-Type: application/json' --data "$2" \
        "$rest/connectors/$1/config" >"$scratch/response" 2>&1; do
        ((SECONDS < deadline)) || fail "connector $1: $(curl --silent --max-time 20 --request PUT \
            --header 'Content-Type: application/json' --data "$2" "$rest/connectors/$1/config" 2>&1 | cut -c 1-500)"
        sleep 0.5
    done
}

# read_committed TOPIC OPTIONS...: prints the committed records of a topic
read_committed() {
    "${java[@]}" "-Dorg.slf4j.simpleLogger.logFile=$folder/consumer" -cp "$TOOLS_CONSUMER" \
        org.apache.kafka.tools.consumer.ConsoleConsumer --bootstrap-server "$bootstrap" --from-beginning \
        --isolation-level read_committed --topic "$@" 2>>"$folder/consumer"
}
