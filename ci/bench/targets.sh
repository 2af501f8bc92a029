# The targets of the benchmarks: Apache Kafka with the heap and the collector of its own scripts, and Seedlog with its
# launcher. Sourced by ci/bench/run.sh.
# shellcheck shell=bash

# Prepares class paths and launchers, and a certificate for TLS.
target_prepare() {
    local target
    local -a launchers=()
    for target in "${targets[@]}"; do
        [[ $target == kafka* ]] || launchers+=("$(target_launcher "$target")")
    done
    bench_prepare "$work/classes" ${launchers[@]+"${launchers[@]}"}
    [[ ${targets[*]} != *-tls* ]] || create_tls_settings
}

# Both systems and their clients have one key store, and the default protocol and cipher of the JDK.
create_tls_settings() {
    mkdir "$work/tls"
    "${java%java}keytool" -genkeypair -alias node -keyalg EC -groupname secp256r1 -dname CN=localhost \
        -ext san=dns:localhost -storetype PKCS12 -keystore "$work/tls/store" -storepass benchmark 2>/dev/null
    printf '%s\n' security.protocol=SSL "ssl.truststore.location=$work/tls/store" ssl.truststore.password=benchmark \
        ssl.truststore.type=PKCS12 >"$work/tls/client.properties"
}

target_launcher() {
    case $1 in
        seedlog | seedlog-tls | flushed | authorized) echo bin/seedlog ;;
        *) [[ -x $1 ]] || fail "'$1' is no target and no launcher"; echo "$1" ;;
    esac
}

target_label_of() {
    case $1 in
        */bin/seedlog) basename "${1%/bin/seedlog}" ;;
        *) echo "$1" ;;
    esac
}

# Sets `command` to the command that starts the broker, and creates the files that it needs.
target_command() {
    local target=$1 setting
    local listeners=PLAINTEXT://localhost:$port,CONTROLLER://localhost:$controller_port
    local -a settings=(offsets.topic.num.partitions=5 group.initial.rebalance.delay.ms=0)
    if [[ $target == *-tls ]]; then
        listeners+=,SSL://localhost:$tls_port
        settings+=("ssl.keystore.location=$work/tls/store" ssl.keystore.password=benchmark ssl.keystore.type=PKCS12
            "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SSL:SSL")
    fi
    settings+=("listeners=$listeners")
    mkdir -p "$node"
    if [[ $target == kafka* ]]; then
        printf '%s\n' process.roles=broker,controller node.id=1 controller.listener.names=CONTROLLER \
            "controller.quorum.voters=1@localhost:$controller_port" "log.dirs=$node/data" \
            offsets.topic.replication.factor=1 transaction.state.log.replication.factor=1 \
            transaction.state.log.min.isr=1 "${settings[@]}" >"$node/server.properties"
        kafka_format "$node/server.properties" >"$node/format" 2>&1 || { cat "$node/format" >&2; fail "kafka-storage"; }
        command=("$java" "${KAFKA_BROKER_OPTIONS[@]}" -cp "$NODE_KAFKA_CLASSPATH" kafka.Kafka "$node/server.properties")
        return
    fi
    [[ $target != flushed ]] || settings+=(seedlog.fsync.acks=true)
    [[ $target != authorized ]] || settings+=(allow.everyone.if.no.acl.found=true
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer)
    command=("$(target_launcher "$target")" start --dir "$node/data")
    for setting in "${settings[@]}"; do command+=(--override "$setting"); done
}

# Gives everybody access by ACLs.
target_add_acls() {
    client org.apache.kafka.tools.AclCommand --bootstrap-server "$bootstrap" --add --allow-principal 'User:*' \
        --operation All --topic '*' --group '*' --cluster >"$work/tool" 2>&1 || { cat "$work/tool" >&2; fail "AclCommand"; }
}

# Sets `command` to a command that starts the three nodes of a cluster, and ends after that.
target_cluster_command() {
    local target=$1 launcher=kafka id
    [[ $target == kafka ]] || launcher=$(target_launcher "$target")
    local -a settings=()
    [[ $target != flushed ]] || settings+=(seedlog.fsync.acks=true)
    three_configure "$node" "$launcher" ${settings[@]+"${settings[@]}"}
    {
        declare -p java NODE_KAFKA_CLASSPATH KAFKA_BROKER_OPTIONS
        declare -f three_start
        for id in 1 2 3; do echo "three_start $node/node-$id $launcher"; done
    } >"$node/start"
    command=(bash "$node/start")
}

# Starts the target, and records the time until the first acknowledged record. Sets `pids`.
target_start_and_produce() {
    local -a command
    local controller_port tls_port id
    if ((nodes == 3)); then
        target_cluster_command "$1"
    else
        node_take_port
        controller_port=$port
        node_take_port
        tls_port=$port
        node_take_port
        bootstrap=localhost:$port
        target_command "$1"
    fi
    client FirstProduce "$bootstrap" "$node" "${command[@]}" >"$node/first" || target_fail "no first record"
    pids=("$(<"$node/pid")")
    if ((nodes == 3)); then
        # This is the pid of the shell that has started the nodes.
        rm "$node/pid"
        pids=()
        for id in 1 2 3; do pids+=("$(<"$node/node-$id/pid")"); done
    fi
    figure start-to-first-acknowledged ms "$(<"$node/first")"
    [[ $1 != authorized ]] || target_add_acls
    [[ $1 != *-tls ]] || bootstrap=localhost:$tls_port
}

# Kills the processes of the target.
target_end() {
    local each
    for each in "$node" "$node"/node-*; do
        [[ ! -e $each/pid ]] || node_end_if_alive "$each"
    done
}

target_fail() {
    local each
    for each in "$node" "$node"/node-*; do
        [[ ! -e $each/out ]] || node_show "$each"
    done
    fail "$1"
}

# The CPU time of the brokers until now, in seconds: user and system.
broker_cpu() { cpu_seconds "${pids[@]}"; }

# figure CASE MEASURE VALUE: records a figure; MEASURE includes the unit
figure() { printf '%s\t%s\t%s\t%s\t%s\n' "$round" "$target_label" "$1" "$2" "$3" >>"$figures"; }

# Runs a Java client with the JVM options of Kafka's scripts.
client() {
    "$java" -Xmx512M -server -XX:+UseG1GC -XX:MaxGCPauseMillis=20 -XX:InitiatingHeapOccupancyPercent=35 \
        -XX:MaxInlineLevel=15 -Dorg.slf4j.simpleLogger.defaultLogLevel=error \
        -cp "$work/classes:$NODE_KAFKA_CLASSPATH" "$@"
}
