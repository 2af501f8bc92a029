# Starts and kills the S3 server that the checks use. Source it after ci/lib/common.sh and ci/lib/node.sh, from the root
# of the checkout. TEST_S3_SERVER selects the server: seaweedfs (the default), minio or minio-tls.
#
# Most functions take the server's folder, which contains data/, pid, ports and log. The server listens on loopback
# only, has one bucket, and accepts only requests that are signed with the key below.
# shellcheck shell=bash

SEAWEEDFS_VERSION=4.18
MINIO_VERSION=2025.01.20.14.49.07
export TEST_S3_BUCKET=seedlog TEST_S3_KEY_ID=seedlog-tests TEST_S3_SECRET=secret-of-the-tests

# Adds MinIO's server and client to PATH.
need_minio() { use_conda "minio-$MINIO_VERSION" "minio-server=$MINIO_VERSION" minio-client; }

# Starts the server, waits until it accepts writes, and exports TEST_S3_ENDPOINT. A restart keeps the data and ports.
s3_start() {
    local folder=$1 administrator deadline=$((SECONDS + 90))
    mkdir -p "$folder/data"
    case ${TEST_S3_SERVER:-seaweedfs} in
        seaweedfs) s3_launch_seaweedfs "$folder" ;;
        minio) s3_launch_minio "$folder" http ;;
        minio-tls)
            [[ -e $folder/certs ]] || s3_create_certificate "$folder"
            s3_launch_minio "$folder" https
            ;;
        *) fail "TEST_S3_SERVER must be seaweedfs, minio or minio-tls" ;;
    esac
    echo $! >"$folder/pid"
    # Without this, the shell would report the end of the process if another script kills it.
    disown
    export TEST_S3_ENDPOINT
    until s3_accepts_writes "$administrator"; do
        if ((SECONDS > deadline)) || ! kill -0 "$(<"$folder/pid")" 2>/dev/null; then
            tail -n 50 "$folder/log" >&2
            fail "the S3 server did not start"
        fi
        sleep 0.2
    done
}

# Starts SeaweedFS in the background, and sets TEST_S3_ENDPOINT and `administrator`.
s3_launch_seaweedfs() {
    local folder=$1 port service
    local -a ports
    use_conda "seaweedfs-$SEAWEEDFS_VERSION" "seaweedfs=$SEAWEEDFS_VERSION"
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
    TEST_S3_ENDPOINT=http://127.0.0.1:$(sed -n 's/^-s3.port=//p' "$folder/ports") administrator=admin:admin
    # An administrator's PUT request creates a missing bucket, so the test key has fewer permissions.
    cat >"$folder/identities.json" <<END
{"identities": [
  {"name": "admin", "actions": ["Admin"], "credentials": [{"accessKey": "admin", "secretKey": "admin"}]},
  {"name": "tests", "actions": ["Read", "Write", "List"],
   "credentials": [{"accessKey": "$TEST_S3_KEY_ID", "secretKey": "$TEST_S3_SECRET"}]}]}
END
    # With these variables, SeaweedFS would make their key an administrator.
    (cd "$folder" && exec env -u AWS_ACCESS_KEY_ID -u AWS_SECRET_ACCESS_KEY weed server \
        -dir=data -ip=127.0.0.1 -ip.bind=127.0.0.1 -metricsIp=127.0.0.1 "${ports[@]}" \
        -master.volumeSizeLimitMB=64 -volume.max=100 \
        -volume.preStopSeconds=0 -s3 -s3.port.iceberg=0 -s3.config=identities.json) </dev/null >>"$folder/log" 2>&1 &
}

# s3_launch_minio FOLDER http|https: starts MinIO in the background, and sets TEST_S3_ENDPOINT and `administrator`
s3_launch_minio() {
    local folder=$1 port
    need_minio
    if [[ ! -e $folder/ports ]]; then
        node_take_port
        echo "$port" >"$folder/ports"
    fi
    port=$(<"$folder/ports")
    TEST_S3_ENDPOINT=$2://127.0.0.1:$port administrator=$TEST_S3_KEY_ID:$TEST_S3_SECRET
    mkdir -p "$folder/data/$TEST_S3_BUCKET"
    # CI=true stops MinIO from preallocating gigabytes of buffers.
    CI=true MINIO_ROOT_USER=$TEST_S3_KEY_ID MINIO_ROOT_PASSWORD=$TEST_S3_SECRET MINIO_UPDATE=off MINIO_BROWSER=off \
        minio server --quiet --certs-dir "$folder/certs" --address "127.0.0.1:$port" "$folder/data" \
        </dev/null >>"$folder/log" 2>&1 &
}

# Creates a self-signed certificate for 127.0.0.1. Sets S3_TRUST_OPTIONS to the JVM options that trust the certificate,
# and adds them to SEEDLOG_OPTS.
s3_create_certificate() {
    mkdir "$1/certs"
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=minio -addext subjectAltName=IP:127.0.0.1 \
        -keyout "$1/certs/private.key" -out "$1/certs/public.crt" 2>/dev/null || fail "openssl"
    "${JAVA_HOME:+$JAVA_HOME/bin/}keytool" -importcert -noprompt -file "$1/certs/public.crt" \
        -keystore "$1/trust.p12" -storepass changeit
    S3_TRUST_OPTIONS=("-Djavax.net.ssl.trustStore=$1/trust.p12" -Djavax.net.ssl.trustStorePassword=changeit)
    export SEEDLOG_OPTS="${SEEDLOG_OPTS:-} ${S3_TRUST_OPTIONS[*]}"
}

# s3_tier_to PREFIX: configures the next cluster of ci/lib/cluster.sh to use the running server. Its nodes upload and
# retry every second.
s3_tier_to() {
    # shellcheck disable=SC2034
    CLUSTER_SETTINGS=("seedlog.remote.storage."{"url=s3://$TEST_S3_BUCKET/$1","endpoint=$TEST_S3_ENDPOINT"}
        "seedlog.remote.storage."{"access.key.id=$TEST_S3_KEY_ID","secret.access.key=$TEST_S3_SECRET"}
        remote.log.manager.task.{interval,retry.backoff.max}.ms=1000)
}

# s3_accepts_writes KEY_ID:SECRET: writes and deletes an object. On SeaweedFS, this also creates the bucket.
s3_accepts_writes() {
    local -a request=(curl --silent --fail --insecure --max-time 10 --output /dev/null --aws-sigv4 aws:amz:us-east-1:s3
        --user "$1" --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$TEST_S3_ENDPOINT/$TEST_S3_BUCKET/ready")
    "${request[@]}" --request PUT --data-binary ready && "${request[@]}" --request DELETE
}

# Kills the server if it is running, and waits until the process has exited.
s3_kill() {
    [[ -e $1/pid ]] || return 0
    local pid
    pid=$(<"$1/pid")
    rm "$1/pid"
    kill -KILL "$pid" 2>/dev/null || true
    while kill -0 "$pid" 2>/dev/null; do sleep 0.1; done
}
