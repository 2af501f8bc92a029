# Starts, stops, kills and restarts SeaweedFS, the S3 store of the tests. Source it after ci/lib/common.sh and
# ci/lib/node.sh, from the root of the checkout.
#
# The argument of most functions is the folder of the store. It has data/, pid, ports and log. The store listens on
# loopback only, has one bucket, and accepts only requests that are signed with the key below.
# shellcheck shell=bash

SEAWEEDFS_VERSION=4.18
export SEAWEEDFS_BUCKET=seedlog SEAWEEDFS_KEY_ID=seedlog-tests SEAWEEDFS_SECRET=secret-of-the-tests
SEAWEEDFS_HOME=$PWD/target/seaweedfs-$SEAWEEDFS_VERSION

seaweedfs_install() {
    [[ ! -e $SEAWEEDFS_HOME/complete ]] || return 0
    command -v micromamba >/dev/null || fail "micromamba is missing; it installs SeaweedFS from conda-forge"
    rm -rf "$SEAWEEDFS_HOME"
    micromamba create -q -y -p "$SEAWEEDFS_HOME" -c conda-forge "seaweedfs=$SEAWEEDFS_VERSION" >&2 || fail "micromamba"
    touch "$SEAWEEDFS_HOME/complete"
}

# Starts the store, waits until it takes writes, and exports SEAWEEDFS_ENDPOINT. A later start keeps data and ports.
seaweedfs_start() {
    local folder=$1 port service deadline=$((SECONDS + 90))
    local -a ports
    seaweedfs_install
    mkdir -p "$folder/data"
    if [[ ! -e $folder/ports ]]; then
        for service in master volume filer s3; do
            node_take_port
            echo "-$service.port=$port"
            node_take_port
            echo "-$service.port.grpc=$port"
        done >"$folder/ports"
        node_take_port
        echo "-metricsPort=$port" >>"$folder/ports"
    fi
    mapfile -t ports <"$folder/ports"
    # A put of an administrator creates a missing bucket, so the key of the tests has fewer permissions.
    cat >"$folder/identities.json" <<END
{"identities": [
  {"name": "admin", "actions": ["Admin"], "credentials": [{"accessKey": "admin", "secretKey": "admin"}]},
  {"name": "tests", "actions": ["Read", "Write", "List"],
   "credentials": [{"accessKey": "$SEAWEEDFS_KEY_ID", "secretKey": "$SEAWEEDFS_SECRET"}]}]}
END
    # With these variables, SeaweedFS would make their key an administrator.
    (cd "$folder" && exec env -u AWS_ACCESS_KEY_ID -u AWS_SECRET_ACCESS_KEY "$SEAWEEDFS_HOME/bin/weed" server \
        -dir=data -ip=127.0.0.1 -ip.bind=127.0.0.1 -metricsIp=127.0.0.1 "${ports[@]}" \
        -master.volumeSizeLimitMB=64 -volume.max=100 \
        -volume.preStopSeconds=0 -s3 -s3.port.iceberg=0 -s3.config=identities.json) </dev/null >>"$folder/log" 2>&1 &
    echo $! >"$folder/pid"
    # Without this, the shell would report the end of the process if another script kills it.
    disown
    SEAWEEDFS_ENDPOINT=http://127.0.0.1:$(sed -n 's/^-s3.port=//p' "$folder/ports")
    export SEAWEEDFS_ENDPOINT
    until seaweedfs_takes_writes; do
        if ((SECONDS > deadline)) || ! kill -0 "$(<"$folder/pid")" 2>/dev/null; then
            tail -n 50 "$folder/log" >&2
            fail "SeaweedFS did not start"
        fi
        sleep 0.2
    done
}

# seaweedfs_tier_to PREFIX: gives the next cluster of ci/lib/cluster.sh a location in the running store. Its nodes
# upload and retry every second.
seaweedfs_tier_to() {
    # shellcheck disable=SC2034
    CLUSTER_SETTINGS=("seedlog.remote.storage."{"url=s3://$SEAWEEDFS_BUCKET/$1","endpoint=$SEAWEEDFS_ENDPOINT"}
        "seedlog.remote.storage."{"access.key.id=$SEAWEEDFS_KEY_ID","secret.access.key=$SEAWEEDFS_SECRET"}
        remote.log.manager.task.{interval,retry.backoff.max}.ms=1000)
}

# Writes and deletes an object as the administrator, which creates the bucket.
seaweedfs_takes_writes() {
    local -a request=(curl --silent --fail --max-time 10 --output /dev/null --aws-sigv4 aws:amz:us-east-1:s3
        --user admin:admin --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD'
        "$SEAWEEDFS_ENDPOINT/$SEAWEEDFS_BUCKET/ready")
    "${request[@]}" --request PUT --data-binary ready && "${request[@]}" --request DELETE
}

# seaweedfs_end FOLDER SIGNAL: waits until the process has ended. It does nothing if the store is not running.
seaweedfs_end() {
    [[ -e $1/pid ]] || return 0
    local pid
    pid=$(<"$1/pid")
    rm "$1/pid"
    kill "-$2" "$pid" 2>/dev/null || true
    while kill -0 "$pid" 2>/dev/null; do sleep 0.1; done
}

# A clean stop can take 30 s.
seaweedfs_stop() { seaweedfs_end "$1" TERM; }

seaweedfs_kill() { seaweedfs_end "$1" KILL; }

seaweedfs_restart() {
    seaweedfs_kill "$1"
    seaweedfs_start "$1"
}
