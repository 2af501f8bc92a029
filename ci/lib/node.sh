# Starts, stops, kills and restarts single node processes. Source it after ci/lib/common.sh, from the root of the
# checkout.
#
# The first argument of every function is the folder of the node. It has data/ (the node's data directory), pid,
# arguments (of the last start), out and err (the output of all starts), and other files of the caller.
#
#   SEEDLOG_CI_TARGET=kafka  runs Apache Kafka instead of Seedlog, with the class path in NODE_KAFKA_CLASSPATH: a test
#                            that fails with both shows no bug of Seedlog
#   NODE_SECURITY            the folder `security` of a cluster with --secure, whose settings the node has: its clients
#                            need SASL_SSL and ACLs
# shellcheck shell=bash

# Configurations for both systems. A coordinator that waits for more members would only cost time.
NODE_SETTINGS=(
    num.partitions=3
    offsets.topic.num.partitions=5
    offsets.topic.replication.factor=1
    transaction.state.log.num.partitions=5
    transaction.state.log.replication.factor=1
    transaction.state.log.min.isr=1
    group.initial.rebalance.delay.ms=0
    # These limits allow a scenario to shorten the timeouts of its group.
    group.{consumer,streams}.min.heartbeat.interval.ms=500
    group.{consumer,streams}.min.session.timeout.ms=10000
)
# Options of the JVM that runs Apache Kafka, for a quick start.
NODE_KAFKA_OPTIONS=(-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1)
NODE_READY_SECONDS=${NODE_READY_SECONDS:-60}
NODE_STOP_SECONDS=${NODE_STOP_SECONDS:-30}

# Sets `port` to a free port from 20000 to 30000. Higher ones may be taken by outgoing connections while the node is
# down. The lock ends with this process and all its children.
node_take_port() {
    local locks=${TMPDIR:-/tmp}/seedlog-ports lock_fd
    mkdir -p "$locks"
    chmod a+rwxt "$locks" 2>/dev/null || true
    for ((attempt = 0; attempt < 1000; attempt++)); do
        port=$((20000 + RANDOM % 10000))
        exec {lock_fd}>>"$locks/$port" || continue
        if flock -n "$lock_fd" && ! (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; then
            return
        fi
        exec {lock_fd}>&-
    done
    fail "no port from 20000 to 30000 is free"
}

# Prints the listeners of a broker for clients and other brokers. Argument: the port for clients.
node_listeners() {
    if [[ -n ${NODE_SECURITY:-} ]]; then
        echo "CLIENTS://localhost:$1,BROKERS://localhost:0"
    else
        echo "PLAINTEXT://localhost:$1"
    fi
}

# node_start FOLDER PORT CONTROLLER_PORT [MORE ARGUMENTS]: starts a node and waits until it is ready
node_start() {
    local folder=$1
    shift
    mkdir -p "$folder"
    printf '%s\n' "$@" >"$folder/arguments"
    node_start_again "$folder"
}

# node_start_apart FOLDER PORT CONTROLLER_PORT [MORE ARGUMENTS]: starts a broker whose controller is a separate process,
# with the folder FOLDER/controller
node_start_apart() {
    local folder=$1 port=$2 controller_port=$3
    local -a quorum=(--override "controller.quorum.voters=100@localhost:$controller_port"
        --override controller.listener.names=CONTROLLER)
    shift 3
    local -a controller=("$@" "${quorum[@]}" --override node.id=100 --override process.roles=controller
        --override "listeners=CONTROLLER://localhost:$controller_port")
    [[ ${SEEDLOG_CI_TARGET:-seedlog} == kafka ]] || node_format "$folder/controller" "${controller[@]}"
    node_start "$folder/controller" "$port" "$controller_port" "${controller[@]}"
    node_start "$folder" "$port" "$controller_port" "$@" "${quorum[@]}" --override node.id=1 \
        --override process.roles=broker --override "listeners=$(node_listeners "$port")"
}

# node_format FOLDER ARGUMENTS: formats a controller, unless it is formatted
node_format() {
    local folder=$1 setting
    local -a security=() overrides=()
    [[ -z ${NODE_SECURITY:-} ]] || mapfile -t security <"$NODE_SECURITY/server.properties"
    for setting in "${security[@]}"; do overrides+=(--override "$setting"); done
    mkdir -p "$folder"
    bin/seedlog format --ignore-formatted --cluster-id of-the-clients --dir "$folder/data" "${overrides[@]}" "${@:2}" \
        >>"$folder/out" 2>>"$folder/err" || node_fail "$folder" "format"
}

# Starts a node with the arguments of its last start, and waits until it is ready.
node_start_again() {
    local started
    touch "$1/out"
    started=$(wc -l <"$1/out")
    node_launch "$1"
    node_await_ready "$1" "$started"
}

# Starts a node with the arguments in `arguments`.
node_launch() {
    local folder=$1 setting
    local -a arguments security=() overrides=()
    mapfile -t arguments <"$folder/arguments"
    local port=${arguments[0]} controller_port=${arguments[1]}
    [[ -z ${NODE_SECURITY:-} ]] || mapfile -t security <"$NODE_SECURITY/server.properties"
    for setting in "${NODE_SETTINGS[@]}" "${security[@]}" \
        "listeners=$(node_listeners "$port"),CONTROLLER://localhost:$controller_port"; do
        overrides+=(--override "$setting")
    done
    touch "$folder/out" "$folder/err"
    if [[ ${SEEDLOG_CI_TARGET:-seedlog} == kafka ]]; then
        node_run_kafka "$folder" "$controller_port" "${overrides[@]}" "${arguments[@]:2}"
    else
        bin/seedlog start --dir "$folder/data" "${overrides[@]}" "${arguments[@]:2}" \
            >>"$folder/out" 2>>"$folder/err" </dev/null &
        echo $! >"$folder/pid"
    fi
    # Callers wait for the process by its pid. Without this, the shell would also report its end.
    disown
}

# node_run_kafka FOLDER CONTROLLER_PORT OVERRIDES...
node_run_kafka() {
    local folder=$1 controller_port=$2 argument
    shift 2
    local -a jvm=("${JAVA_HOME:+$JAVA_HOME/bin/}java" "${NODE_KAFKA_OPTIONS[@]}"
        -Dorg.slf4j.simpleLogger.logFile=System.out -cp "${NODE_KAFKA_CLASSPATH:?}")
    if [[ ! -e $folder/server.properties ]]; then
        printf '%s\n' process.roles=broker,controller node.id=1 controller.listener.names=CONTROLLER \
            "controller.quorum.voters=1@localhost:$controller_port" "log.dirs=$folder/data" \
            "listeners=PLAINTEXT://localhost:1,CONTROLLER://localhost:$controller_port" >"$folder/server.properties"
        # The format tool does not support --override. If a name has several lines, the last one counts.
        for argument in "$@"; do
            [[ $argument == --override ]] || echo "$argument" >>"$folder/server.properties"
        done
        "${jvm[@]}" kafka.tools.StorageTool format --cluster-id 5L6g3nShT-eMCtK--X86sw \
            --config "$folder/server.properties" >>"$folder/out" 2>>"$folder/err" || node_fail "$folder" "format"
    fi
    "${jvm[@]}" kafka.Kafka "$folder/server.properties" "$@" >>"$folder/out" 2>>"$folder/err" </dev/null &
    echo $! >"$folder/pid"
}

# node_await_ready FOLDER LINES [TEXT]: waits until the node prints TEXT after the first LINES lines of its output. The
# default is the broker's startup message.
node_await_ready() {
    local folder=$1 lines=$2 deadline=$((SECONDS + NODE_READY_SECONDS)) text=ready
    [[ ${SEEDLOG_CI_TARGET:-seedlog} != kafka ]] || text='Kafka Server started'
    until grep -qF "${3:-$text}" < <(tail -n "+$((lines + 1))" "$folder/out"); do
        node_alive "$folder" || node_fail "$folder" "the node ended before it was ready"
        ((SECONDS < deadline)) || node_fail "$folder" "the node was not ready within $NODE_READY_SECONDS s"
        sleep 0.05
    done
}

# Whether the process of a node runs. A zombie (Z) has ended, but its parent has not waited for it.
node_alive() {
    local stat
    stat=$(cat "/proc/$(cat "$1/pid")/stat" 2>/dev/null) || return 1
    [[ ${stat##*) } != Z* ]]
}

node_await_end() {
    local folder=$1 deadline=$((SECONDS + NODE_STOP_SECONDS))
    while node_alive "$folder"; do
        ((SECONDS < deadline)) || node_fail "$folder" "the node did not end within $NODE_STOP_SECONDS s"
        sleep 0.02
    done
}

# Shuts a node down with SIGTERM.
node_term() {
    kill -TERM "$(cat "$1/pid")" || node_fail "$1" "the node had ended by itself"
    node_await_end "$1"
}

# Kills a node with SIGKILL.
node_kill9() {
    kill -KILL "$(cat "$1/pid")" || node_fail "$1" "the node had ended by itself"
    node_await_end "$1"
}

# Kills a node at the end of a script, if it still runs.
node_end_if_alive() {
    [[ -e $1/pid ]] && node_alive "$1" || return 0
    kill -KILL "$(cat "$1/pid")" 2>/dev/null || true
    node_await_end "$1"
}

# Prints the last lines of the node's output and of the client's log (client) on standard error.
node_show() {
    local file
    for file in client out err node.log; do
        [[ -s $1/$file ]] || continue
        echo "--- the last lines of $file:"
        tail -n 25 "$1/$file" | cut -c 1-300
    done >&2
}

node_fail() {
    node_show "$1"
    fail "$2"
}
