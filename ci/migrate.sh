#!/usr/bin/env bash
# Replaces three nodes of another system by Seedlog, one after the other, and goes back. Nodes keep their directories and
# their configuration, with TLS, SCRAM and ACLs. Some are killed while the cluster is mixed. One workload with
# transactions and groups runs throughout, and its history must be valid. From Kafka 4.2 on, a share group
# runs beside it, and must catch up after each step.
#
#   ci/migrate.sh kafka VERSION [SEED]     such as 3.9.1
#   ci/migrate.sh seedlog TAG [SEED]       a Seedlog release, or a commit that uses the same file formats
#
# The logs and the history stay in target/move.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=ci/lib.sh
source ci/lib.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh

system=${1:?kafka or seedlog} version=${2:?a version or a commit} seed=${3:-1}
work=$PWD/target/move/$system-$version jdk=${JAVA_HOME:+$JAVA_HOME/bin/} clients='' queue=''
NODE_READY_SECONDS=120 NODE_STOP_SECONDS=60 HEALTHY_SECONDS=120
# The time for which clients work on each mixture of nodes.
STEP_SECONDS=5
SCRAM='org.apache.kafka.common.security.scram.ScramLoginModule required'
export SEEDLOG_OPTS=-XX:TieredStopAtLevel=1 SEEDLOG_COMMAND_CONFIG=$work/admin.properties

clean_up() {
    for pid in $clients $queue; do kill -KILL "$pid" 2>/dev/null || true; done
    for id in 1 2 3; do node_end_if_alive "$work/$id"; done
}

# Sets the commands `other_format` and `other_start`.
prepare_other() {
    if [[ $system == kafka ]]; then
        ./mvnw -q -B -ntp -f ci/clients/kafka-tools/pom.xml dependency:build-classpath "-Dkafka.version=$version" \
            "-Dmdep.outputFile=$work/classpath" '-DexcludeArtifactIds=slf4j-reload4j' || fail "the jars of Kafka $version"
        local -a jvm=("${jdk}java" "${NODE_KAFKA_OPTIONS[@]}" -cp "$(<"$work/classpath")"
            -Dorg.slf4j.simpleLogger.{logFile=System.out,showDateTime=true,dateTimeFormat=HH:mm:ss.SSS})
        other_format=("${jvm[@]}" kafka.tools.StorageTool format) other_start=("${jvm[@]}" kafka.Kafka)
    else
        local checkout=target/move/checkout-$version
        [[ -d $checkout ]] || git clone --quiet --shared --no-checkout . "$checkout"
        git -C "$checkout" checkout --quiet --detach "$version"
        other_format=("$checkout/bin/seedlog" format) other_start=("$checkout/bin/seedlog" start)
    fi
}

# One self-signed certificate identifies all nodes. Clients and brokers authenticate with SCRAM.
configure() {
    local id user voters='' servers='' store=$work/node.p12
    local -a listeners=() trust=("ssl.truststore.location=$store" ssl.truststore.{type=PKCS12,password=changeit})
    "${jdk}keytool" -genkeypair -keyalg EC -dname CN=node -ext san=dns:localhost -keystore "$store" \
        -storepass changeit 2>/dev/null
    for id in 1 2 3; do
        node_take_port
        listeners[id]=SASL_SSL://localhost:$port servers+=,localhost:$port
        node_take_port
        listeners[id]+=,CONTROLLER://localhost:$port voters+=,$id@localhost:$port
    done
    export SEEDLOG_BOOTSTRAP_SERVER=${servers#,}
    for user in admin alice eve; do
        other_format+=(--add-scram "SCRAM-SHA-256=[name=$user,password=$user-secret]")
        printf '%s\n' security.protocol=SASL_SSL sasl.mechanism=SCRAM-SHA-256 "${trust[@]}" \
            "sasl.jaas.config=$SCRAM username=\"$user\" password=\"$user-secret\";" >"$work/$user.properties"
    done
    for id in 1 2 3; do
        mkdir "$work/$id"
        printf '%s\n' "node.id=$id" process.roles=broker,controller "log.dirs=$work/$id/data-a,$work/$id/data-b" \
            "listeners=${listeners[id]}" "controller.quorum.voters=${voters#,}" controller.listener.names=CONTROLLER \
            listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SSL inter.broker.listener.name=SASL_SSL \
            "${trust[@]}" "${trust[@]/truststore/keystore}" listener.name.controller.ssl.client.auth=required \
            sasl.{enabled.mechanisms,mechanism.inter.broker.protocol}=SCRAM-SHA-256 \
            "listener.name.sasl_ssl.scram-sha-256.$(grep jaas "$work/admin.properties")" \
            authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer \
            'super.users=User:admin;User:CN=node' default.replication.factor=3 min.insync.replicas=2 \
            {offsets.topic,transaction.state.log,share.coordinator.state.topic}.num.partitions=5 \
            group.initial.rebalance.delay.ms=0 \
            leader.imbalance.check.interval.seconds=3 log.roll.ms=5000 log.index.size.max.bytes=65536 \
            log.cleaner.{backoff.ms=1000,min.cleanable.ratio=0.01,dedupe.buffer.size=4000000} seedlog.shards=4 \
            >"$work/$id/server.properties"
    done
}

# launch ID other|ours
launch() {
    local folder=$work/$1
    local -a command=(bin/seedlog start)
    [[ $2 == ours ]] || command=("${other_start[@]}")
    echo "--- $2" >>"$folder/out"
    wc -l <"$folder/out" >"$folder/lines"
    "${command[@]}" "$folder/server.properties" >>"$folder/out" 2>>"$folder/err" </dev/null &
    echo $! >"$folder/pid"
    disown
}

# await_ready ID other|ours
await_ready() {
    local target=seedlog
    [[ $2 == ours ]] || target=$system
    SEEDLOG_CI_TARGET=$target node_await_ready "$work/$1" "$(<"$work/$1/lines")"
}

await_healthy() {
    local deadline=$((SECONDS + HEALTHY_SECONDS))
    until bin/seedlog status &>"$work/status"; do
        ((SECONDS < deadline)) || { cat "$work/status" >&2; fail "the cluster is not healthy; see $work"; }
        sleep 2
    done
}

# Waits until the share group has accepted all records that were sent so far.
await_queue() {
    local deadline=$((SECONDS + HEALTHY_SECONDS)) target=0 sent accepted
    while [[ -n $queue ]]; do
        kill -0 "$queue" 2>/dev/null || fail "the share group's clients have ended early; see $work"
        read -r sent accepted < <(tail -n 1 "$work/queue") || sent=0 accepted=0
        ((target > 0)) || target=$sent
        ((target == 0 || accepted < target)) || return 0
        ((SECONDS < deadline)) || fail "the share group has not accepted record $accepted; see $work"
        sleep 0.5
    done
}

# restart ID term|kill9 other|ours
restart() {
    bin/seedlog broker can-stop "$1" --max-wait ${HEALTHY_SECONDS}s &>"$work/cost" || fail "$(<"$work/cost")"
    "node_$2" "$work/$1"
    launch "$1" "$3"
    await_ready "$1" "$3"
    await_healthy
    ! bin/seedlog topic create of-eve --command-config "$work/eve.properties" &>"$work/denial" \
        && grep -q AUTHORIZATION_FAILED "$work/denial" || fail "a user without ACLs was not denied: $(<"$work/denial")"
    echo "$SECONDS s: node $1 runs $3 after $2; $(grep 'ACTIVE CONTROLLER' "$work/status" | tr -s ' ' | tr '[:upper:]' '[:lower:]')"
    sleep $STEP_SECONDS
    kill -0 "$clients" 2>/dev/null || fail "the clients have ended early; see $work"
    await_queue
}

rm -rf "$work"
mkdir -p "$work"
trap clean_up EXIT
bin/seedlog version
prepare_other
configure
for id in 1 2 3; do
    "${other_format[@]}" --cluster-id 5L6g3nShT-eMCtK--X86sw --config "$work/$id/server.properties" \
        &>>"$work/$id/out" || node_fail "$work/$id" format
    launch $id other
done
for id in 1 2 3; do await_ready $id other; done
bin/seedlog acl create -u alice -o all --prefixed --{topic,group,transactional-id}=workload- >/dev/null
await_healthy

workload=(bin/seedlog workload)
[[ $system != kafka ]] || workload+=(--kafka)
"${workload[@]}" --bootstrap "$SEEDLOG_BOOTSTRAP_SERVER" --command-config "$work/alice.properties" --seed "$seed" \
    --for 12m --stop-file "$work/stop" --history "$work/history.edn" >"$work/verdict" 2>"$work/clients.log" &
clients=$!
if [[ $system == kafka ]] && printf '%s\n' 4.2 "$version" | sort --version-sort --check=quiet; then
    "${jdk}java" "${NODE_KAFKA_OPTIONS[@]}" -cp "$(<"$work/classpath")" \
        -Dorg.slf4j.simpleLogger.{showDateTime=true,dateTimeFormat=HH:mm:ss.SSS} ci/migrate/MovingQueue.java \
        "$SEEDLOG_BOOTSTRAP_SERVER" "$work/alice.properties" "$work/stop" >"$work/queue" 2>"$work/queue.log" &
    queue=$!
fi
sleep $((3 * STEP_SECONDS))
await_queue

restart 1 term ours
restart 2 kill9 other
restart 2 term ours
restart 1 kill9 ours
restart 3 kill9 ours
restart 1 term other
restart 2 kill9 other
restart 3 term other

touch "$work/stop"
wait "$clients" || { cat "$work/verdict" >&2; fail "the clients' history is not valid; see $work"; }
clients=
if [[ -n $queue ]]; then
    wait "$queue" || fail "the share group has not finished its work; see $work/queue.log"
    queue=
    tail -n 1 "$work/queue"
fi
bin/seedlog check "$work/history.edn"
grep -q ':type :ok.*:commit-from' "$work/history.edn" || fail "no transaction was committed"
grep -qE '^__consumer_offsets [0-9]+ [1-9]' "$work"/?/data-?/cleaner-offset-checkpoint || fail "no cleaner has run"
! grep -A 3 'Error due to' "$work"/?/out || fail "a thread of Kafka has died"
! grep -E 'is corrupt|as incomplete' "$work"/?/{out,err} || fail "a node has logged a false alarm"
cat "$work/verdict"
echo "three nodes went from $system $version to this Seedlog and back"
