#!/usr/bin/env bash
# Tests tiered storage on three nodes with S3. Kafka's Java consumer and kcat read a topic from offset 0 again and
# again, while a producer commits and aborts transactions, and while nodes and the store are killed. Each reader must
# get exactly the committed records at their acknowledged offsets. Then the cluster is lost, and a new one restores the topic.
#
# Arguments: bootstrap addresses, folder of the cluster. TOOLS_JAVA is the command of Java, TOOLS_CLASSPATH has Kafka's
# tools, and CLIENT_CLASSPATH has TieringClient.
set -euo pipefail
cd "$(dirname "$0")/../../.."
bootstrap=$1 folder=$2
# shellcheck source=ci/clients/lines.sh
source ci/clients/lines.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh
# shellcheck source=ci/lib/s3.sh
source ci/lib/s3.sh
read -r -a java <<<"$TOOLS_JAVA"
readonly PATIENCE=90
clients=()

# Stops a process that this script started, and its descendants.
end_tree() {
    local child children
    children=$(cat "/proc/$1/task/"*/children 2>/dev/null) || true
    disown "$1" 2>/dev/null || true
    kill -KILL "$1" 2>/dev/null || true
    for child in $children; do end_tree "$child"; done
}

clean_up() {
    local pid
    for pid in "${clients[@]}"; do end_tree "$pid"; done
    rm -rf "$scratch"
}
trap clean_up EXIT

seedlog() { SEEDLOG_BOOTSTRAP_SERVER=$bootstrap bin/seedlog "$@"; }
# The JVM would warn on standard output that the archive of the tools has other classes.
client() {
    "${java[@]}" -Xlog:disable -cp "$CLIENT_CLASSPATH" dev.seedlog.ci.clients.TieringClient \
        "$bootstrap" "$folder" "$@" 2>>"$folder/client"
}
kafka() { kcat -b "$bootstrap" -m 20 -E -X reconnect.backoff.max.ms=200 "$@" 2>>"$folder/client"; }
read_java() { client read; }
read_kcat() { kafka -C -t orders -o 0 -e -X auto.offset.reset=error -X isolation.level=read_committed -f '%p %o %s\n'; }
health() { seedlog status >/dev/null 2>&1 && echo 0; }
by_partition() { sort -s -n -k 1,1 "$@"; }

# offsets TOPIC TIME: prints an offset of each partition, by kafka-get-offsets
offsets() {
    "${java[@]}" -cp "$TOOLS_CLASSPATH" org.apache.kafka.tools.GetOffsetShell --bootstrap-server "$bootstrap" \
        --topic "$1" --time "$2" 2>>"$folder/client" | cut -d : -f 3 | xargs
}

# Prints the number of partitions whose first records are only in the store.
count_remote() { offsets "$1" -4 | xargs -n 1 | grep -c '^[1-9]' || true; }

# reread READER: writes each pass over the topic to a file
reread() {
    local pass=0
    until [[ -e $folder/enough ]]; do
        pass=$((pass + 1))
        "read_$1" >"$folder/read-$1-$pass" || fail "pass $pass of $1 ended with status $?"
        sleep 1
    done
}

# expect_prefix FILE MIN_COUNT: the file has the first committed records of each partition, and no others
expect_prefix() {
    awk 'NR == FNR { committed[$1, count[$1]++] = $0; next }
        $0 != committed[$1, read[$1]++] { print "line " FNR " is " substr($0, 1, 30); exit 1 }' \
        "$folder/committed" "$1" >&2 || fail "$1 differs from the committed records"
    (($(wc -l <"$1") >= $2)) || fail "$1 has fewer than $2 records"
}

# expect_same EXPECTED_FILE WHAT COMMAND...
expect_same() {
    "${@:3}" >"$scratch/read"
    cmp <(by_partition "$1") <(by_partition "$scratch/read") || fail "$2"
}

expect_no_secret() {
    local id
    for id in 1 2 3; do seedlog config get --broker "$id"; done >"$scratch/configs"
    contains "$(<"$scratch/configs")" seedlog.remote.storage.secret.access.key "DescribeConfigs"
    ! grep -F "$TEST_S3_SECRET" "$scratch/configs" "$1"/node-*/node.log || fail "the secret is shown"
}

tiered=(-c remote.storage.enable=true -c local.retention.ms=1000)
seedlog topic create orders -p 3 "${tiered[@]}" -c segment.ms=2000
# These segments need uploads of several parts, and reads of several chunks.
seedlog topic create large -p 1 "${tiered[@]}" -c segment.bytes=20000000
for ((i = 0; i < 30; i++)); do echo "$i $(noise)"; done >"$folder/large"
kafka -P -t large -X enable.idempotence=true -l "$folder/large"

client produce "$folder/enough" >"$folder/committed" &
clients=($!)
eventually 3 "partitions with records that only the store has" count_remote orders
eventually 30 "the first local offset" offsets large -4
for reader in java kcat; do
    reread "$reader" &
    clients+=($!)
done
sleep 5
ci/lib/restart-node "$folder" kill
# A replica that is behind its leader's local log needs the store to return to the ISR.
eventually 0 "the exit status of seedlog status" health
s3_kill "$folder/store"
# The new leaders cannot read their manifests, and the restarted node has an empty cache.
ci/lib/restart-node "$folder" term
before=$(wc -l <"$folder/committed")
sleep 5
(($(wc -l <"$folder/committed") > before)) || fail "no transaction was committed while the store was down"
s3_start "$folder/store"
sleep 10
ci/lib/restart-node "$folder" kill
sleep 10
touch "$folder/enough"
for pid in "${clients[@]}"; do wait "$pid" || fail "a client ended with status $?"; done
clients=()

passes=("$folder"/read-*)
for pass in "${passes[@]}"; do expect_prefix "$pass" 30; done
ends=$(offsets orders -1)
eventually "$ends" "the first offsets that are not uploaded" offsets orders -6
eventually "$ends" "the first local offsets" offsets orders -4
check "$(for end in $ends; do echo $((end - 1)); done | xargs)" "$(offsets orders -5)" "the last uploaded offsets"
check "0 0 0" "$(offsets orders -2)" "the earliest offsets"
for reader in java kcat; do expect_same "$folder/committed" "the last pass of $reader" "read_$reader"; done
kafka -C -t large -o 0 -e | cmp - "$folder/large" || fail "the large records"
done_with "${#passes[@]} passes from offset 0, of up to $(wc -l <"$folder/committed") records, while nodes and the store were killed"
expect_no_secret "$folder"

export AWS_ACCESS_KEY_ID=$TEST_S3_KEY_ID AWS_SECRET_ACCESS_KEY=$TEST_S3_SECRET
source=("s3://$TEST_S3_BUCKET/old" --endpoint "$TEST_S3_ENDPOINT")
seedlog tier verify "${source[@]}"
cluster_request "$folder" kill
seedlog tier describe "${source[@]}" orders
done_with "the bucket is intact, and the cluster is lost"

s3_tier_to new
CLUSTER_ID=of-the-restore cluster_start "$folder/restored" 3 together
seedlog tier restore "${source[@]}" orders --execute
check "$ends" "$(offsets orders -1)" "the end offsets of the restored topic"
expect_same "$folder/committed" "the restored topic, by kcat" read_kcat
expect_same "$folder/committed" "the restored topic, by a group" client group
client produce "$folder/enough" >"$scratch/new"
check "$ends" "$(by_partition "$scratch/new" | awk '!seen[$1]++ { print $2 }' | xargs)" "the first new offsets"
ci/lib/restart-node "$folder/restored" kill
expect_same "$scratch/new" "the new records, by the same group" client group
cat "$scratch/new" >>"$folder/committed"
expect_same "$folder/committed" "the old and the new records" read_java
seedlog tier verify "s3://$TEST_S3_BUCKET/new" --endpoint "$TEST_S3_ENDPOINT"
expect_no_secret "$folder/restored"
done_with "a group read the restored topic at the same offsets, committed, and continued with new records"
cluster_request "$folder/restored" stop
echo "PASS tiering"
