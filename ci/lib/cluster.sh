# Clusters of several node processes. Source it after ci/lib/node.sh, from the root of the checkout. The folder of a
# cluster has a file `nodes` with the number of its brokers, and a folder node-N for each node, as in ci/lib/node.sh.
# shellcheck shell=bash

# More settings for the nodes of the next cluster_start. CLUSTER_ID gives it another id.
CLUSTER_SETTINGS=()

# cluster_start FOLDER BROKERS together|apart: starts a cluster, waits until all nodes are ready, and sets `bootstrap`
# to the addresses of its brokers. With `together`, each broker is a controller, too. With `apart`, the controllers are
# the nodes 7 to 9.
cluster_start() {
    local folder=$1 count=$2 id voters='' roles listeners
    local -a brokers ports=() controllers controller_ports=()
    mapfile -t brokers < <(seq "$count")
    controllers=("${brokers[@]}")
    [[ $3 != apart ]] || controllers=(7 8 9)
    for id in "${controllers[@]}"; do
        node_take_port
        controller_ports[id]=$port
        voters+=${voters:+,}$id@localhost:$port
    done
    bootstrap=
    for id in "${brokers[@]}"; do
        node_take_port
        ports[id]=$port
        bootstrap+=${bootstrap:+,}localhost:$port
    done
    mkdir -p "$folder"
    echo "$count" >"$folder/nodes"
    for id in $(printf '%s\n' "${brokers[@]}" "${controllers[@]}" | sort -nu); do
        roles='' listeners=''
        if [[ -n ${ports[id]:-} ]]; then
            roles=broker listeners=$(node_listeners "${ports[id]}")
        fi
        if [[ -n ${controller_ports[id]:-} ]]; then
            roles+=${roles:+,}controller
            listeners+=${listeners:+,}CONTROLLER://localhost:${controller_ports[id]}
        fi
        cluster_format "$folder" "$id" "$roles" "$listeners"
    done
    # A node is only ready when there is a controller, which needs a majority. So all are started before the first wait.
    cluster_each "$folder" node_launch
    cluster_each "$folder" node_await_ready 1
}

# cluster_format FOLDER ID ROLES LISTENERS: formats a node for cluster_start, with its `voters`
cluster_format() {
    local folder=$1/node-$2 setting
    local -a security=() more=()
    [[ -z ${NODE_SECURITY:-} ]] || mapfile -t security <"$NODE_SECURITY/server.properties"
    for setting in "${security[@]}" "node.id=$2" "process.roles=$3" "listeners=$4" controller.listener.names=CONTROLLER \
        "controller.quorum.voters=$voters" default.replication.factor=3 offsets.topic.replication.factor=3 \
        transaction.state.log.replication.factor=3 transaction.state.log.min.isr=2 min.insync.replicas=2 \
        "${CLUSTER_SETTINGS[@]}"; do
        more+=(--override "$setting")
    done
    mkdir -p "$folder"
    bin/seedlog format --cluster-id "${CLUSTER_ID:-of-the-clients}" --dir "$folder/data" "${more[@]}" >"$folder/out" \
        || fail "format of node $2"
    printf '%s\n' 0 0 "${more[@]}" >"$folder/arguments"
}

# Prints the id of the active controller: the leader of the newest epoch in the quorum-state files.
cluster_controller() {
    sed 's/.*"leaderId":\(-\?[0-9]*\),"leaderEpoch":\([0-9]*\).*/\2 \1/' \
        "$1"/node-*/data/__cluster_metadata-0/quorum-state | sort -n | awk '$2 > 0 { id = $2 } END { print id }'
}

# cluster_restart FOLDER term|kill: ends the active controller, which also leads partitions, and starts it again. With
# kill, another node follows. A separate controller leads no partitions, so a broker ends together with it.
cluster_restart() {
    local folder=$1 how=node_term victim next brokers
    local -a victims
    victim=$(cluster_controller "$folder")
    [[ -n $victim ]] || fail "no quorum-state in $folder names a leader"
    brokers=$(<"$folder/nodes")
    next=$((victim % brokers + 1))
    victims=("$victim")
    if ((victim > brokers)); then
        victims+=("$next")
        next=$((next % brokers + 1))
    fi
    [[ $2 == term ]] || how=node_kill9
    for victim in "${victims[@]}"; do "$how" "$folder/node-$victim"; done
    # During this second, the other nodes elect new leaders.
    sleep 1
    for victim in "${victims[@]}"; do node_start_again "$folder/node-$victim"; done
    if [[ $2 == kill ]]; then
        node_kill9 "$folder/node-$next"
        node_start_again "$folder/node-$next"
    fi
}

# cluster_each FOLDER FUNCTION [ARGUMENTS]: calls the function for each node
cluster_each() {
    local folder=$1 node_folder
    shift
    for node_folder in "$folder"/node-*; do "$1" "$node_folder" "${@:2}"; done
}
