#!/usr/bin/env bash
# Tests real clients against real nodes. Each client has its own node. It creates topics, and sends small and large
# records with headers, in every compression type that it supports; they must come back unchanged. It sends keyed
# records while the node is stopped by SIGTERM and killed by SIGKILL, and no acknowledged record may be lost, duplicated
# or reordered. Its group commits half-way, and continues at this position after another kill. At last it copies records
# exactly once, in transactions, through a kill.
#
#   ci/clients/run.sh                 the clients in ALL below
#   ci/clients/run.sh --groups        consumer groups (KIP-848) and streams groups (KIP-1071), through kills of members
#                                     and coordinators; librdkafka comes from conda-forge, so this needs micromamba
#   ci/clients/run.sh --share         share groups (KIP-932) with Java, librdkafka and Kafka's tools, on small nodes
#   ci/clients/run.sh kcat kafkajs    only these clients; each can have one of the suffixes below
#   SIZE_MB=300                   shortens size-on-3-nodes, the check at size, which writes 3 GB by default
#   TEST_S3_SERVER=minio-tls      selects the S3 server for tiering-on-3-nodes; see ci/lib/s3.sh
#   SEEDLOG_CI_TARGET=kafka       uses Apache Kafka: a client that fails there, too, shows no bug of Seedlog
#
# With the suffix -on-N-shards, the node has N shards. With -on-3-nodes, there is a cluster, and the active controller
# is stopped or killed instead of the only node (ci/cluster/failover.sh runs those). With -apart, the controllers are
# separate processes, which are killed, too. With -secure, the client authenticates over TLS (SASL_SSL) as a user with a
# few ACLs.
#
# The script installs missing packages from Debian, Maven Central and npm. Debian's kcat and confluent-kafka have a
# librdkafka of 2023; librdkafka-2 is confluent-kafka with a new one, which is built without TLS. If a client fails, the
# folder of its node stays in target/clients/failed-CLIENT.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh
# shellcheck source=ci/lib/s3.sh
source ci/lib/s3.sh

ALL=(kafka-clients-4-secure kafka-clients-4-on-3-shards kafka-clients-3-apart kcat-secure confluent-kafka
    librdkafka-2-on-3-shards librdkafka-2-apart kafkajs-secure kafka-tools-apart-secure kafka-transactions
    kafka-connect kafka-mirror spring-kafka)
ON_CLUSTER=(kafka-clients-4-on-3-nodes kcat-on-3-nodes librdkafka-2-on-3-nodes-apart kafkajs-on-3-nodes
    kafka-verifiable-on-3-nodes kafka-cluster-tools-on-3-nodes kafka-streams-on-3-nodes
    kafka-streams-at-least-once-on-3-nodes)
# These test consumer groups (KIP-848) and streams groups (KIP-1071).
OF_GROUPS=(consumer-group-on-3-nodes consumer-group-librdkafka-on-3-nodes consumer-group-pipeline-on-3-nodes
    consumer-group-migration-on-3-nodes streams-group-on-3-nodes kafka-group-tools)
OF_SHARE_GROUPS=(share-group-on-3-nodes share-group-librdkafka-on-3-nodes kafka-share-tools-on-3-nodes)
# These run only by name, because they download or write a lot, or reproduce a client bug.
ON_REQUEST=(debezium-on-3-nodes flink-on-3-nodes spark-on-3-nodes tiering-on-3-nodes size-on-3-nodes
    position-race-on-3-nodes parity-on-3-nodes)
CLIENT_SECONDS=${CLIENT_SECONDS:-600}
LIBRDKAFKA_PACKAGE=1.11.1
java=${JAVA_HOME:+$JAVA_HOME/bin/}java
javac=("${java}c" -J-Xmx512m)
# Options for a JVM that runs for a second or two.
short_lived=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:auto -Xmx256m
    -Dorg.slf4j.simpleLogger.defaultLogLevel=warn)

target=target/clients
mkdir -p "$target"
work=$(mktemp -d)
passed=() failed=()
node='' runner=''

clean_up() {
    [[ -z $runner ]] || kill "$runner" 2>/dev/null || true
    [[ -z $node || $work != "${node%/*}" ]] || end_if_alive "$node"
    [[ ! -e $work/secure/pid ]] || kill "$(<"$work/secure/pid")" 2>/dev/null || true
    rm -rf "$work"
}
trap clean_up EXIT
trap 'exit 130' INT TERM

# Kills a node and its controller, or all nodes of a cluster, with its object store and its successor.
end_if_alive() {
    local folder
    s3_kill "$1/store"
    [[ ! -e $1/restored ]] || end_if_alive "$1/restored"
    for folder in "$1" "$1/controller" "$1"/node-*; do node_end_if_alive "$folder"; done
}

# Creates certificates and users in `work`/secure/security, as `seedlog cluster --secure` does.
create_security() {
    local port SEEDLOG_CI_TARGET=seedlog folder=$work/secure
    mkdir "$folder"
    node_take_port
    bin/seedlog cluster --secure --nodes 1 --port "$port" --dir "$folder" >"$folder/out" 2>"$folder/err" &
    echo $! >"$folder/pid"
    disown
    node_await_ready "$folder" 0
    node_term "$folder"
    rm "$folder/pid"
}

# allow RESOURCES...: gives the user alice all permissions on resources
allow() {
    "$java" "${short_lived[@]}" -cp "$class_path" org.apache.kafka.tools.AclCommand --bootstrap-server "$bootstrap" \
        --command-config "$NODE_SECURITY/admin.properties" --add --allow-principal User:alice --operation All "$@" \
        >"$node/acls" || fail "kafka-acls: $(tail -n 5 "$node/acls")"
}

# Writes the client's configuration: client.properties for Kafka's clients, librdkafka.properties for others. Both are
# empty without -secure. With it, the user alice may use what has a client's prefix, and with kafka-tools the cluster.
configure_client() {
    local class_path prefix
    local -a resources=(--group console-consumer-)
    touch "$node"/{client,librdkafka}.properties
    [[ -n ${NODE_SECURITY:-} ]] || return 0
    cp "$NODE_SECURITY/alice.properties" "$node/client.properties"
    printf '%s\n' security.protocol=SASL_SSL "ssl.ca.location=$NODE_SECURITY/authority.pem" sasl.mechanism=PLAIN \
        sasl.username=alice "sasl.password=$(sed -n 's/.* password="\(.*\)";$/\1/p' "$node/client.properties")" \
        >"$node/librdkafka.properties"
    for prefix in java- js- kcat- py- tools-; do
        resources+=(--topic "$prefix" --group "$prefix" --transactional-id "$prefix")
    done
    class_path_of kafka-tools
    allow --resource-pattern-type prefixed "${resources[@]}"
    [[ $client != kafka-tools ]] || allow --cluster
}

# Sets `class_path` to the class path of one of the poms.
class_path_of() {
    local file=$target/$1.classpath jar
    local -a jars=()
    if [[ $file -nt ci/clients/$1/pom.xml ]]; then
        IFS=: read -r -a jars <"$file" || true
        for jar in "${jars[@]}"; do
            [[ -f $jar ]] || { rm "$file"; break; }
        done
    fi
    if [[ ! $file -nt ci/clients/$1/pom.xml ]]; then
        ./mvnw -q -B -ntp -f "ci/clients/$1/pom.xml" dependency:build-classpath "-Dmdep.outputFile=$PWD/$file" \
            >"$work/mvn.log" 2>&1 || { cat "$work/mvn.log" >&2; fail "the class path of $1"; }
    fi
    class_path=$(<"$file")
}

# compile POM CLASS: compiles a class in dev.seedlog.ci.clients with the classes that it uses, and sets `class_path`
compile() {
    local classes=$work/classes-$2 sources=ci/programs
    class_path_of "$1"
    "${javac[@]}" -proc:none -sourcepath $sources -d "$classes" -cp "$class_path" \
        "$sources/dev/seedlog/ci/clients/$2.java"
    class_path=$classes:$class_path
}

# run_class POM CLASS ARGUMENTS...: compiles and runs a scenario in Java
run_class() {
    local class_path
    compile "$1" "$2"
    "$java" "${short_lived[@]}" "-Dorg.slf4j.simpleLogger.logFile=$node/client" -cp "$class_path" \
        "dev.seedlog.ci.clients.$2" "$bootstrap" "$node" "${@:3}"
}

run_kafka-clients-4() { run_class kafka-clients-4 JavaClient; }

run_kafka-clients-3() { run_class kafka-clients-3 JavaClient; }

run_position-race() { run_class kafka-clients-4 PositionRace; }

run_streams() { run_class kafka-streams StreamsClient "$@"; }

run_kafka-streams() { run_streams exactly_once_v2 classic; }

run_kafka-streams-at-least-once() { run_streams at_least_once classic; }

run_streams-group() { run_streams exactly_once_v2 streams; }

run_groups() { run_class kafka-clients-4 GroupScenarios "$@"; }

run_consumer-group() { run_groups kills; }

run_consumer-group-pipeline() { run_groups pipeline; }

run_consumer-group-migration() { run_groups migration; }

run_consumer-group-librdkafka() {
    local prefix=$PWD/$target/confluent-kafka-$CONDA_CONFLUENT_KAFKA
    if [[ ! -e $prefix/complete ]]; then
        command -v micromamba >/dev/null || fail "micromamba is missing; it installs librdkafka from conda-forge"
        rm -rf "$prefix"
        micromamba create -q -y -p "$prefix" -c conda-forge "python-confluent-kafka=$CONDA_CONFLUENT_KAFKA" \
            >"$work/conda.log" 2>&1 || { tail -n 50 "$work/conda.log" >&2; fail "micromamba"; }
        touch "$prefix/complete"
    fi
    run_groups kills "$prefix/bin/python" ci/clients/groups/member.py
}

# Each node has four shards and a small heap. The limits allow a scenario to shorten the timeouts of its group.
before_share-group() {
    export KAFKA_HEAP_OPTS=-Xmx256m
    CLUSTER_SETTINGS=(seedlog.shards=4 group.share.min.{heartbeat.interval.ms=500,session.timeout.ms=10000})
}

expect_no_logged_error() { if grep -m 5 ' ERROR ' "$node"/node-*/node.log; then fail "nodes have logged errors"; fi; }

run_share-group() {
    run_class kafka-clients-4 ShareScenario "$@"
    expect_no_logged_error
}

before_share-group-librdkafka() { before_share-group; }

# The member is in C, because neither Debian nor conda-forge has a Python binding with a share consumer.
run_share-group-librdkafka() {
    local librdkafka
    need_librdkafka
    gcc -Wall -Werror -o "$work/member" ci/clients/share/member.c "-I$librdkafka" "$librdkafka/librdkafka.so.1" \
        "-Wl,-rpath,$librdkafka"
    run_share-group "$work/member"
}

before_kafka-share-tools() { before_share-group; }

run_kafka-share-tools() {
    run_tools groups.sh share
    expect_no_logged_error
}

run_spring-kafka() { run_class spring-kafka SpringClient; }

run_kcat() {
    need_package kcat
    ci/clients/kcat/scenario.sh "$bootstrap" "$node"
}

run_confluent-kafka() {
    need_package python3-confluent-kafka
    /usr/bin/python3 ci/clients/confluent-kafka/scenario.py "$bootstrap" "$node"
}

# Runs Debian's Python binding with a current librdkafka.
run_librdkafka-2() {
    local librdkafka
    need_librdkafka
    LD_LIBRARY_PATH=$librdkafka run_confluent-kafka
}

# Builds a current librdkafka, and sets `librdkafka` to the folder of its library and headers. The source comes from the
# npm package of the Node.js binding, because that package would download its library from elsewhere.
need_librdkafka() {
    local package
    require_nodejs
    for package in gcc make libzstd-dev zlib1g-dev; do
        need_package "$package"
    done
    local source=$target/librdkafka-$LIBRDKAFKA_PACKAGE
    if [[ ! -e $source/complete ]]; then
        rm -rf "$source"
        mkdir -p "$source"
        build_librdkafka "$source" >"$work/make.log" 2>&1 || { tail -n 50 "$work/make.log" >&2; fail "librdkafka"; }
        touch "$source/complete"
    fi
    librdkafka=$PWD/$source/src
}

# Without optimization, the build takes a third of the time.
build_librdkafka() (
    set -e
    cd "$1"
    npm pack --silent "@confluentinc/kafka-javascript@$LIBRDKAFKA_PACKAGE"
    tar -xzf ./*.tgz --strip-components=3 package/deps/librdkafka
    bash ./configure --disable-optimization --disable-debug-symbols --disable-ssl --disable-gssapi --disable-curl --disable-lz4-ext
    make -C src -j "$(nproc)" librdkafka.so.1
)

run_kafkajs() {
    require_nodejs
    local modules=$target/kafkajs file
    for file in package.json package-lock.json; do
        cmp -s "ci/clients/kafkajs/$file" "$modules/$file" || rm -rf "$modules"
    done
    if [[ ! -e $modules/complete ]]; then
        mkdir -p "$modules"
        cp ci/clients/kafkajs/package*.json "$modules"
        (cd "$modules" && npm ci --no-audit --no-fund --ignore-scripts) >"$work/npm.log" 2>&1 \
            || { cat "$work/npm.log" >&2; fail "npm ci"; }
        touch "$modules/complete"
    fi
    NODE_PATH=$PWD/$modules/node_modules "$(command -v node)" ci/clients/kafkajs/scenario.js "$bootstrap" "$node"
}

# run_tools SCRIPT [ARGUMENT]: runs a script of ci/clients/kafka-tools. A tool starts in half the time if its JVM finds
# the classes in an archive, which the first call creates.
run_tools() {
    local class_path archive=${node%/*}/kafka-tools.jsa
    class_path_of kafka-tools
    if [[ ! -e $archive ]]; then
        "$java" "${short_lived[@]}" "-XX:ArchiveClassesAtExit=$archive" -cp "$class_path" \
            org.apache.kafka.tools.TopicCommand --bootstrap-server "$bootstrap" --list \
            --command-config "$node/client.properties" >"$node/archive" 2>&1 \
            || { tail -n 20 "$node/archive" >&2; fail "kafka-topics"; }
    fi
    TOOLS_JAVA="$java ${short_lived[*]} -XX:SharedArchiveFile=$archive" TOOLS_CLASSPATH=$class_path \
        "ci/clients/kafka-tools/$1" "$bootstrap" "$node" "${@:2}"
}

run_kafka-tools() { run_tools scenario.sh; }

run_kafka-transactions() { run_tools transactions.sh; }

run_kafka-group-tools() {
    local class_path
    compile kafka-streams StreamsInstance
    STREAMS_CLASSPATH=$class_path run_tools groups.sh
}

# run_connect SCRIPT: runs a script of ci/clients that starts Kafka Connect
run_connect() {
    local class_path tools
    need_package curl
    class_path_of kafka-tools
    tools=$class_path
    class_path_of kafka-connect
    TOOLS_JAVA="$java ${short_lived[*]}" TOOLS_CLASSPATH=$class_path TOOLS_CONSUMER=$tools \
        "ci/clients/$1" "$bootstrap" "$node"
}

run_kafka-connect() { run_connect kafka-connect/scenario.sh; }

run_kafka-mirror() { run_connect kafka-connect/mirror.sh; }

run_debezium() {
    local class_path
    need_package postgresql
    class_path_of debezium
    DEBEZIUM_CLASSPATH=$class_path run_connect debezium/scenario.sh
}

run_flink() {
    local class_path
    compile flink FlinkClient
    "$java" "${short_lived[@]}" -Xmx512m "-Djava.io.tmpdir=$work" "-Dorg.slf4j.simpleLogger.logFile=$node/client" \
        -cp "$class_path" dev.seedlog.ci.clients.FlinkClient "$bootstrap" "$node"
}

run_spark() {
    local class_path
    compile spark SparkClient
    "$java" "${short_lived[@]}" -Xmx768m "-Djava.io.tmpdir=$work" \
        --add-opens=java.base/{sun.nio.ch,java.nio,sun.util.calendar}=ALL-UNNAMED \
        -cp "$class_path" dev.seedlog.ci.clients.SparkClient "$bootstrap" "$node" 2>"$node/client"
}

before_tiering() {
    need_package curl
    need_package kcat
    s3_start "$node/store"
    s3_tier_to old
}

# The scenario kills this cluster, and starts and stops a second cluster.
run_tiering() {
    local class_path
    compile kafka-clients-4 TieringClient
    CLIENT_CLASSPATH=$class_path run_tools ../tiering/scenario.sh
    node=
}

# The internal topics get their default size. With the cluster's id, a node formats an empty disk by itself.
before_size() {
    export KAFKA_HEAP_OPTS=-Xmx256m
    CLUSTER_ID=at-size
    CLUSTER_SETTINGS=(seedlog.shards=4 "seedlog.remote.storage.url=$node/bucket" "seedlog.cluster.id=$CLUSTER_ID"
        {offsets.topic,transaction.state.log}.num.partitions=50)
}

run_size() {
    local class_path
    compile kafka-clients-4 SizeClient
    "$java" -XX:+UseSerialGC -Xmx1500m -Dorg.slf4j.simpleLogger.{defaultLogLevel=warn,showDateTime=true} \
        "-Dorg.slf4j.simpleLogger.logFile=$node/client" -cp "$class_path" dev.seedlog.ci.clients.SizeClient \
        "$bootstrap" "$node" "${SIZE_MB:-3072}"
    expect_no_logged_error
}

# ci/clients/parity.sh runs this scenario on both systems. Kafka needs a larger heap.
before_parity() {
    [[ ${SEEDLOG_CI_TARGET:-seedlog} == kafka ]] || export KAFKA_HEAP_OPTS=-Xmx256m
    CLUSTER_SETTINGS=(seedlog.shards=4)
    NODE_READY_SECONDS=180 NODE_STOP_SECONDS=120
}

run_parity() {
    local class_path
    compile kafka-clients-4 ParityScenario
    "$java" -XX:+UseSerialGC -Xmx768m -Dorg.slf4j.simpleLogger.{defaultLogLevel=warn,showDateTime=true} \
        "-Dorg.slf4j.simpleLogger.logFile=$node/client" -cp "$class_path" dev.seedlog.ci.clients.ParityScenario \
        "$bootstrap" "$node" "${PARITY_REPORT:?run ci/clients/parity.sh}"
    if grep -m 5 'Memory is low' "$node"/node-*/node.log; then fail "nodes have evicted clients"; fi
}

run_kafka-verifiable() { run_tools verifiable.sh; }

run_kafka-cluster-tools() { run_tools cluster.sh; }

# The name of a client without its suffix.
scenario_of() { sed -E 's/(-on-[0-9]+-(shards|nodes))?(-apart)?(-secure)?$//' <<<"$1"; }

# Runs one client with its own cluster.
run_one_on_cluster() {
    local client nodes layout=together bootstrap
    client=$(scenario_of "$1")
    nodes=${1#"$client-on-"}
    [[ $1 != *-apart* ]] || layout=apart
    node=$2
    if declare -F "before_$client" >/dev/null; then "before_$client"; fi
    cluster_start "$node" "${nodes%%-*}" "$layout"
    configure_client
    "run_$client"
    # Kafka's last node cannot finish a controlled shutdown once the other controllers have stopped.
    local shutdown=stop
    [[ ${SEEDLOG_CI_TARGET:-seedlog} != kafka ]] || shutdown="kill"
    [[ -z $node ]] || cluster_request "$node" "$shutdown"
}

# Runs one client with its own node, in a separate process (--one CLIENT FOLDER), so that a failure only ends this
# client.
run_one() {
    local client start=node_start shards port controller_port bootstrap
    local -a more=()
    client=$(scenario_of "$1")
    case ${1#"$client"} in
        -apart*) start=node_start_apart ;;
        -on-*)
            shards=${1#"$client-on-"}
            more=(--override "seedlog.shards=${shards%%-*}")
            ;;
    esac
    node=$2
    node_take_port
    controller_port=$port
    node_take_port
    bootstrap=localhost:$port
    "$start" "$node" "$port" "$controller_port" "${more[@]}"
    configure_client
    "run_$client"
    node_term "$node"
    [[ $start != node_start_apart ]] || node_term "$node/controller"
}

# Runs a client and records its result. It runs in the background, so that an interruption has an immediate effect.
run_and_note() {
    local client=$1 started=$SECONDS status=0 folder
    node=$work/$client
    echo "--- $client"
    timeout "$CLIENT_SECONDS" ci/clients/run.sh --one "$client" "$node" &
    runner=$!
    wait "$runner" || status=$?
    # A failed scenario can leave background clients behind. They are in the process group that `timeout` created.
    kill -TERM -- "-$runner" 2>/dev/null || true
    runner=
    if ((status == 0)); then
        passed+=("$client")
        echo "--- $client passed ($((SECONDS - started)) s)"
    else
        failed+=("$client")
        ((status != 124)) || echo "it took more than $CLIENT_SECONDS s" >&2
        for folder in "$node"/node-* "$node" "$node/controller"; do node_show "$folder"; done
        echo "--- $client FAILED: status $status ($((SECONDS - started)) s)"
    fi
    end_if_alive "$node"
    node=
    rm -rf "${target:?}/failed-$client"
    ((status == 0)) || mv "$work/$client" "$target/failed-$client"
    rm -rf "${work:?}/$client"
}

main() {
    local client
    local -a clients=("$@")
    ((${#clients[@]} > 0)) || clients=("${ALL[@]}")
    [[ ${clients[0]} != --on-cluster ]] || clients=("${ON_CLUSTER[@]}")
    [[ ${clients[0]} != --groups ]] || clients=("${OF_GROUPS[@]}")
    [[ ${clients[0]} != --share ]] || clients=("${OF_SHARE_GROUPS[@]}")
    local known="${ALL[*]} ${ON_CLUSTER[*]} ${OF_GROUPS[*]} ${OF_SHARE_GROUPS[*]} ${ON_REQUEST[*]}"
    for client in "${clients[@]}"; do
        declare -F "run_$(scenario_of "$client")" >/dev/null \
            || fail "there is no client '$client'; there are: $known"
    done
    if [[ ${SEEDLOG_CI_TARGET:-seedlog} == kafka ]]; then
        local class_path
        class_path_of kafka-tools
        export NODE_KAFKA_CLASSPATH=$class_path
    fi
    bin/seedlog --version # builds it, if need be
    [[ ${clients[*]} != *-secure* ]] || create_security
    for client in "${clients[@]}"; do run_and_note "$client"; done
    echo "${#passed[@]} passed, ${#failed[@]} failed${failed[0]:+: ${failed[*]}} (${SEEDLOG_CI_TARGET:-seedlog}, $SECONDS s)"
    ((${#failed[@]} == 0))
}

if [[ ${1:-} == --one && $2 == *-secure ]]; then
    export NODE_SECURITY=${3%/*}/secure/security
fi
if [[ ${1:-} == --one && $2 == *-nodes* ]]; then
    run_one_on_cluster "$2" "$3"
elif [[ ${1:-} == --one ]]; then
    run_one "$2" "$3"
else
    main "$@"
fi
