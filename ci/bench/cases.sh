# The benchmark cases. Each one warms up, measures with one of Kafka's tools, and records figures. Sourced by
# ci/bench/run.sh.
# shellcheck shell=bash

# produce-SIZE sends records of SIZE bytes with acks=all, in batches of 16 KiB (the default) or 256 KiB (-large),
# uncompressed or with lz4 (-lz4).
ALL_CASES=(produce-100 produce-100-large produce-1024 produce-1024-large produce-100-lz4 produce-1024-lz4
    produce-1024-large-lz4 consume-100 consume-1024 latency)
# The cases for three nodes, where each record is written three times and fetched twice.
CLUSTER_CASES=(produce-100 produce-1024 produce-1024-large consume-1024 latency)
# txn-RECORDS-PRODUCERS commits transactions with so many records of 100 bytes, one after the other for each producer. On
# three nodes, each producer commits ten a second, because the nodes share the processors. txn-transform copies records with
# their offsets in the transactions. The case "transactions" stands for all of these.
TRANSACTION_CASES=(txn-1-1 txn-1-10 txn-10-1 txn-10-10 txn-100-1 txn-100-10 txn-transform)

TOOLS=org.apache.kafka.tools

# Whether seedlog.fsync.acks=true can change the result of the case.
case_makes_sense_flushed() { [[ $1 != consume-* && $1 != *lz4 ]]; }

case_run() {
    case $1 in
        produce-*) measure_produce "$1" ;;
        consume-*) measure_consume "$1" "${1#consume-}" ;;
        latency) measure_latency ;;
        txn-transform) measure_transform ;;
        txn-*-*) measure_transactions "$1" ;;
        *) fail "there is no case '$1'; there are: ${ALL_CASES[*]} ${TRANSACTION_CASES[*]}" ;;
    esac
}

# The number of records of a size in 1 GB, or fewer in a quick run. A case that takes longer than a minute shows no
# more.
records_of() { echo $((1000000000 / $1 / scale)); }

# The configuration of Kafka's tools for the current target.
client_config() { if [[ $target_label == *-tls ]]; then echo "$work/tls/client.properties"; else echo /dev/null; fi; }

# The CPU time of the JDK's SSLEngine for the same bytes.
measure_tls_engine() {
    local each target_label=SSLEngine
    client TlsEngine "$work/tls/store" benchmark >"$work/tool"
    for each in "${cases[@]}"; do
        case $each in
            produce-*) figure "$each" cpu-s/GB "$(awk '$1 == "read" { print $2 }' "$work/tool")" ;;
            consume-*) figure "$each" cpu-s/GB "$(awk '$1 == "write" { print $2 }' "$work/tool")" ;;
        esac
    done
}

# produce TOPIC SIZE RECORDS WARMUP PROPERTIES...: prints the tool's last line
produce() {
    local topic=$1 size=$2 records=$3 warmup=$4
    shift 4
    client $TOOLS.ProducerPerformance --bootstrap-server "$bootstrap" --topic "$topic" --num-records "$records" \
        --warmup-records "$warmup" --record-size "$size" --throughput -1 --command-config "$(client_config)" \
        --command-property acks=all "$@" >"$work/tool" 2>"$work/tool.err" || { cat "$work/tool.err" >&2; target_fail "ProducerPerformance"; }
    tail -n 1 "$work/tool"
}

measure_produce() {
    local name=$1 size records line before profiled=
    size=${name#produce-}
    size=${size%%-*}
    records=$(records_of "$size")
    local -a properties=()
    [[ $name != *-large* ]] || properties+=(batch.size=262144)
    [[ $name != *-lz4 ]] || properties+=(compression.type=lz4)
    # This warms up the broker before its CPU time is read. The client warms up by itself (--warmup-records).
    produce "$name" "$size" $((records / 3)) 1 "${properties[@]}" >/dev/null
    if [[ -n $profile && $target_label != kafka ]]; then
        profiled=$profile/$target_label-$name.jfr
        jcmd "${pids[0]}" JFR.start name=bench settings=profile "filename=$profiled" >/dev/null
    fi
    before=$(broker_cpu)
    line=$(produce "$name" "$size" "$records" $((records / 8)) "${properties[@]}")
    local cpu
    cpu=$(awk -v a="$before" -v b="$(broker_cpu)" 'BEGIN { print b - a }')
    [[ -z $profiled ]] || jcmd "${pids[0]}" JFR.stop name=bench >/dev/null
    awk -v line="$line" 'BEGIN {
        if (!match(line, /[0-9.]+ records\/sec/)) exit 1
        print substr(line, RSTART, RLENGTH) + 0
        match(line, /[0-9.]+ ms 99th/); print substr(line, RSTART, RLENGTH) + 0 }' >"$work/line" \
        || fail "ProducerPerformance said: $line"
    figure "$name" records/s "$(sed -n 1p "$work/line")"
    figure "$name" p99-ms "$(sed -n 2p "$work/line")"
    figure_cpu "$name" "$cpu" "$records" "$size"
}

# figure_cpu CASE SECONDS RECORDS SIZE
figure_cpu() {
    figure "$1" cpu-s/GB "$(awk -v c="$2" -v n="$3" -v s="$4" 'BEGIN { printf "%.3f", c / (n * s / 1e9) }')"
    figure "$1" cpu-s/Mrecords "$(awk -v c="$2" -v n="$3" 'BEGIN { printf "%.3f", c / (n / 1e6) }')"
}

consume() {
    client $TOOLS.ConsumerPerformance --bootstrap-server "$bootstrap" --topic "$1" --num-records "$2" --hide-header \
        --timeout 60000 --command-config "$(client_config)" >"$work/tool" 2>"$work/tool.err" || { cat "$work/tool.err" >&2; fail "ConsumerPerformance"; }
    tail -n 1 "$work/tool"
}

measure_consume() {
    local name=$1 size=$2 records before line
    records=$(records_of "$size")
    # The warm-up's records serve for all rounds.
    [[ -n $together && $round != 0 ]] || produce "$name" "$size" "$records" 1 batch.size=65536 >/dev/null
    consume "$name" $((records / 3)) >/dev/null
    before=$(broker_cpu)
    line=$(consume "$name" "$records")
    figure_cpu "$name" "$(awk -v a="$before" -v b="$(broker_cpu)" 'BEGIN { print b - a }')" "$records" "$size"
    # Column 9 is the rate in MiB per second after the group has its partitions.
    figure "$name" MB/s "$(awk -F ', ' '{ printf "%.0f", $9 * 1.048576 }' <<<"$line")"
}

measure_latency() {
    local records=$((20000 / scale)) name value before
    before=$(broker_cpu)
    client EndToEnd "$bootstrap" "latency-$round" "$records" 100 >"$work/tool" 2>"$work/tool.err" \
        || { cat "$work/tool.err" >&2; fail "EndToEnd"; }
    while read -r name value; do figure latency "$name" "$value"; done <"$work/tool"
    figure latency cpu-s/Mrecords \
        "$(awk -v a="$before" -v b="$(broker_cpu)" -v n="$records" 'BEGIN { printf "%.3f", (b - a) / (n / 1e6) }')"
}

# transactions CASE ARGUMENTS...: runs Transactions and records its figures
transactions() {
    local case=$1 name value
    shift
    client Transactions "$@" >"$work/tool" 2>"$work/tool.err" || { cat "$work/tool.err" >&2; target_fail "Transactions"; }
    while read -r name value; do figure "$case" "$name" "$value"; done <"$work/tool"
}

measure_transactions() {
    local name=$1 records producers seconds=$((12 / scale)) rate=0 before
    records=${name#txn-}
    producers=${records#*-}
    records=${records%-*}
    ((nodes == 1)) || rate=10
    before=$(broker_cpu)
    transactions "$name" write "$bootstrap" "$name" "$producers" "$records" "$seconds" "$rate"
    # The CPU time includes the warm-up, which takes half as long as the measurement.
    figure "$name" cpu-ms/txn "$(awk -v a="$before" -v b="$(broker_cpu)" -v s="$seconds" \
        '$1 == "txn/s" { printf "%.3f", 1000 * (b - a) / ($2 * s * 1.5) }' "$work/tool")"
}

measure_transform() { transactions txn-transform transform "$bootstrap" txn-transform $((600000 / scale)); }
