#!/usr/bin/env bash
# Runs Kafka's tools for groups against a consumer group (KIP-848) and a streams group (KIP-1071). Arguments: bootstrap
# address, folder of the node, and `share` for a share group (KIP-932) instead. TOOLS_JAVA is the command of Java,
# TOOLS_CLASSPATH has the tools, and STREAMS_CLASSPATH has StreamsInstance.
set -euo pipefail
cd "$(dirname "$0")/../../.."
bootstrap=$1 folder=$2
# shellcheck source=ci/clients/lines.sh
source ci/clients/lines.sh
read -r -a java <<<"$TOOLS_JAVA"
readonly PATIENCE=40
members=()
trap 'kill -KILL "${members[@]}" 2>/dev/null || true; rm -rf "$scratch"' EXIT

tools=org.apache.kafka.tools
become_tool() { exec "${java[@]}" -cp "$TOOLS_CLASSPATH" "$1" --bootstrap-server "$bootstrap" "${@:2}" 2>&1; }
# The file `client` gets each output; the caller gets it with single blanks.
tool() { (echo "\$ ${*#"$tools".}"; become_tool "$@") | tee -a "$folder/client" | sed '1d; s/  */ /g; s/ $//; /^$/d'; }
topics() { tool $tools.TopicCommand "$@"; }
all_groups() { tool $tools.GroupsCommand --list "$@"; }
consumers() { tool $tools.consumer.group.ConsumerGroupCommand "$@"; }
streams() { tool $tools.streams.StreamsGroupCommand "$@"; }
shares() { tool $tools.consumer.group.ShareGroupCommand "$@"; }
configs() { tool $tools.ConfigCommand --entity-type groups --entity-name "$@"; }
seedlog_group() { bin/seedlog group "$@" --bootstrap-server "$bootstrap" | tee -a "$folder/client"; }

# columns COLUMNS COMMAND...: prints these columns of a table, sorted, without the heading, in one line
columns() { "${@:2}" | sed 1d | cut -d ' ' -f "$1" | sort | paste -sd ,; }

# sum TOPIC COLUMN COMMAND...: sums a column over the rows of a topic
sum() { "${@:3}" | awk -v topic="$1" -v column="$2" '$2 == topic { sum += $column } END { print sum }'; }

stop_members() {
    kill -TERM "${members[@]}"
    wait "${members[@]}" || true
    members=()
}

configure() {
    configs readers --alter --add-config consumer.heartbeat.interval.ms=500 >/dev/null
    configs counters --alter --add-config \
        streams.heartbeat.interval.ms=500,streams.session.timeout.ms=10000,streams.num.standby.replicas=1 >/dev/null
    contains "$(configs readers --describe)" DYNAMIC_GROUP_CONFIG:consumer.heartbeat.interval.ms=500 "a group's setting"
    contains "$(configs readers --describe --all)" consumer.session.timeout.ms=45000 "a group's default"
    contains "$(configs readers --alter --add-config consumer.session.timeout.ms=1 || true)" \
        InvalidConfigurationException "a timeout below the broker's limit"
    done_with "kafka-configs set, described and rejected settings of groups"
}

consumer_group() {
    local name
    local -a describe=(consumers --describe --group readers) reset=(consumers --reset-offsets --group readers)
    topics --create --topic lines --partitions 4 >/dev/null
    seq 100 | tool $tools.ConsoleProducer --topic lines
    for name in one two; do
        become_tool $tools.consumer.ConsoleConsumer --topic lines --group readers --from-beginning \
            --command-property group.protocol=consumer --command-property auto.commit.interval.ms=200 \
            --command-property "client.id=$name" >"$scratch/$name" &
        members+=($!)
    done
    eventually "one 2,two 2" "clients and their partition counts" columns 4,5 "${describe[@]}" --members
    contains "$("${describe[@]}" --members --verbose)" " lines:" "assignments of the members"
    contains "$("${describe[@]}" --state --verbose)" " uniform Stable " "assignor and state"
    eventually 100 "sum of the committed offsets" sum lines 4 "${describe[@]}"
    check "readers Consumer consumer" "$(columns 1- all_groups --consumer)" "kafka-groups"
    check "readers Consumer Stable" "$(columns 1- consumers --list --type consumer --state stable)" "stable groups"
    contains "$(seedlog_group describe readers --json)" '"type":"consumer"' "seedlog group describe"
    contains "$("${reset[@]}" --topic lines --to-earliest --execute)" inactive "a reset of a live group"
    contains "$(consumers --delete --group readers)" GroupNotEmptyException "a deletion of a live group"
    contains "$(consumers --delete-offsets --group readers --topic lines)" "subscribed" "a deletion of live offsets"
    stop_members
    contains "$("${describe[@]}" --state)" " Empty 0" "state without members"
    "${reset[@]}" --topic lines --to-earliest --execute >/dev/null
    check 100 "$(sum lines 6 "${describe[@]}")" "lag after a reset"
    contains "$(consumers --delete --group readers)" "was successful" "a deletion"
    done_with "kafka-consumer-groups listed, described, reset and deleted a consumer group"
}

streams_group() {
    local name
    local -a describe=(streams --describe --group counters)
    for name in numbers names counts joined totals; do topics --create --topic $name --partitions 2 >/dev/null; done
    for name in one two; do
        "${java[@]}" -cp "$STREAMS_CLASSPATH" dev.seedlog.ci.clients.StreamsInstance \
            "$bootstrap" counters exactly_once_v2 streams \
            "$scratch/$name-state" >"$folder/streams-$name" 2>&1 &
        members+=($!)
    done
    # Eight characters are a value of LongSerde.
    seq -f 'key-%g:12345678' 100 | tool $tools.ConsoleProducer --topic numbers --reader-property parse.key=true \
        --reader-property key.separator=:
    standbys() { "${describe[@]}" --members | grep -c 'ACTIVE: .*STANDBY: '; }
    eventually 2 "members with active and standby tasks" standbys
    contains "$("${describe[@]}" --members --verbose)" "TARGET-ACTIVE: " "target assignments"
    contains "$("${describe[@]}" --state --verbose)" " Stable " "state"
    eventually 100 "sum of the committed offsets" sum numbers 4 "${describe[@]}" --offsets --verbose
    check "counters Streams streams" "$(columns 1- all_groups)" "kafka-groups"
    check "counters Stable" "$(columns 1- streams --list --state)" "states of streams groups"
    contains "$(seedlog_group describe counters --json)" '"standby_tasks":["0_' "seedlog group describe"
    contains "$(streams --delete --group counters || true)" "not EMPTY" "a deletion of a live group"
    stop_members
    eventually "counters Empty" "state without members" columns 1- streams --list --state
    streams --reset-offsets --group counters --input-topic numbers --to-earliest --execute >/dev/null
    # kafka-streams-groups shows only the partitions of active tasks.
    contains "$(seedlog_group describe counters --json)" '"total_lag":100,' "lag after a reset"
    contains "$(streams --delete --group counters --delete-all-internal-topics)" "was successful" "a deletion"
    check "" "$(topics --list | grep counters- || true)" "internal topics after a deletion"
    check "" "$(columns 1- all_groups)" "groups at the end"
    done_with "kafka-streams-groups listed, described, reset and deleted a streams group"
}

# work ARGUMENTS...: prints the records that kafka-console-share-consumer gets, sorted, in one line
work() {
    tool $tools.consumer.ConsoleShareConsumer --topic jobs --group workers --timeout-ms 30000 "$@" \
        | grep -E '^[0-9]+$' | sort -n | paste -sd ,
}

share_group_with_members() {
    local name
    topics --create --topic jobs --partitions 4 >/dev/null
    configs workers --alter --add-config share.auto.offset.reset=earliest,share.heartbeat.interval.ms=500 >/dev/null
    seq 100 | tool $tools.ConsoleProducer --topic jobs --batch-size 100
    for name in one two; do
        become_tool $tools.consumer.ConsoleShareConsumer --topic jobs --group workers \
            --command-property "client.id=$name" >"$scratch/$name" &
        members+=($!)
    done
    eventually "one 2,two 2" "clients and their partition counts" columns 4,5 "${describe[@]}" --members
    contains "$("${describe[@]}" --members --verbose)" " jobs:" "assignments of the members"
    contains "$("${describe[@]}" --state --verbose)" " Stable " "state"
    eventually 100 "sum of the start offsets" sum jobs 4 "${describe[@]}" --offsets
    check "workers Share share" "$(columns 1- all_groups --share)" "kafka-groups"
    check "workers Stable" "$(columns 1- shares --list --state)" "states of share groups"
    contains "$(seedlog_group describe workers --json)" '"total_lag":0,' "seedlog group describe"
    contains "$("${reset[@]}" --to-earliest || true)" "is not empty" "a reset of a live group"
    contains "$(shares --delete-offsets --group workers --topic jobs || true)" "jobs Error" "deleting live offsets"
    contains "$(shares --delete --group workers || true)" "not EMPTY" "a deletion of a live group"
    stop_members
    check "$(seq -s , 100)" "$(grep -hE '^[0-9]+$' "$scratch"/{one,two} | sort -n | paste -sd ,)" "printed records"
    eventually "workers Empty" "state without members" columns 1- shares --list --state
    done_with "two kafka-console-share-consumers printed each record once, and kafka-share-groups described them"
}

share_group() {
    local -a describe=(shares --describe --group workers)
    local -a reset=(shares --reset-offsets --group workers --topic jobs --execute)
    share_group_with_members
    "${reset[@]}" --to-earliest >/dev/null
    check 100 "$(sum jobs 5 "${describe[@]}")" "lag after a reset"
    contains "$(work --release --max-messages 10)" , "released records"
    check 100 "$(sum jobs 6 "${describe[@]}" --verbose)" "lag after releases"
    check "$(seq -s , 100)" "$(work --reject --max-messages 100)" "rejected records"
    check 0 "$(sum jobs 5 "${describe[@]}")" "lag after rejections"
    "${reset[@]}" --to-datetime 2020-01-01T00:00:00.000 >/dev/null
    check 100 "$(sum jobs 5 "${describe[@]}")" "lag after a reset to a time"
    "${reset[@]}" --to-latest >/dev/null
    check 100 "$(sum jobs 4 "${describe[@]}")" "sum of the start offsets after a reset to the end"
    contains "$(shares --delete-offsets --group workers --topic jobs)" "jobs Successful" "a deletion of offsets"
    contains "$("${describe[@]}")" "has no offset information" "offsets after their deletion"
    contains "$(shares --delete --group workers)" "was successful" "a deletion"
    check "" "$(shares --list)" "groups at the end"
    done_with "records were released and rejected, and kafka-share-groups reset and deleted offsets and the group"
}

if [[ ${3:-} == share ]]; then
    share_group
else
    configure
    consumer_group
    streams_group
fi
echo "PASS kafka-group-tools"
