#!/usr/bin/env bash
# Compares Seedlog with Apache Kafka on this machine, with Kafka's own performance tools. The systems take turns: each
# round starts one of them, measures every case and stops it, and then the other. Prints one table with the medians of
# the rounds and their ratios.
#
#   ci/bench/run.sh                        every case, three rounds
#   ci/bench/run.sh --quick                produce-100, one round, a few seconds each: for use while developing
#   ci/bench/run.sh CASE...                these cases
#   ci/bench/run.sh transactions           the cases for transactions
#   ci/bench/run.sh --rounds N             N rounds
#   ci/bench/run.sh --pairs N              all targets run at the same time, and take turns N times after a warm-up: for
#                                          small differences. The table also has the range of the ratios
#   ci/bench/run.sh --nodes 3              three nodes, three replicas, min.insync.replicas=2: one round of shorter
#                                          cases; CPU time and memory are the sums of all nodes
#   ci/bench/run.sh --targets 'A B'        kafka, seedlog, flushed (Seedlog with seedlog.fsync.acks=true), authorized
#                                          (Seedlog with ACLs), kafka-tls and seedlog-tls (clients use TLS), or the path
#                                          of another checkout's bin/seedlog. The ratios refer to the first one.
#                                          The default is 'kafka seedlog flushed', and 'kafka seedlog' for three
#                                          nodes. With TLS, the table also has the cost of the JDK's SSLEngine alone
#   ci/bench/run.sh --profile DIR          records each Seedlog under load with JFR into that directory
#
# On a busy machine, the throughput says little; the broker's CPU time per GB and per record says more. The figures of
# all rounds stay in target/bench/figures.tsv: round, target, case, measure, value.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib.sh
source ci/lib.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/bench/kafka.sh
source ci/bench/kafka.sh
# shellcheck source=ci/bench/three.sh
source ci/bench/three.sh
# shellcheck source=ci/bench/targets.sh
source ci/bench/targets.sh
# shellcheck source=ci/bench/cases.sh
source ci/bench/cases.sh

rounds='' scale=1 profile='' nodes=1 together=''
targets=()
cases=()
while (($# > 0)); do
    case $1 in
        --quick) rounds=1 scale=4 ;;
        --rounds) rounds=$2; shift ;;
        --pairs) rounds=$2 together=true; shift ;;
        --nodes) nodes=$2; shift ;;
        --targets) read -r -a targets <<<"$2"; shift ;;
        --profile) mkdir -p "$2"; profile=$(cd "$2" && pwd); shift ;;
        -*) sed -n '2,/^set/s/^# \{0,1\}//p' "$0" >&2; exit 2 ;;
        transactions) cases+=("${TRANSACTION_CASES[@]}") ;;
        *) cases+=("$1") ;;
    esac
    shift
done
((nodes == 1 || nodes == 3)) || fail "clusters of 1 node and of 3 are measured"
if ((nodes == 3)); then
    rounds=${rounds:-1} scale=$((scale > 2 ? scale : 2))
    ((${#cases[@]} > 0 || scale > 2)) || cases=("${CLUSTER_CASES[@]}")
    ((${#targets[@]} > 0)) || targets=(kafka seedlog)
fi
rounds=${rounds:-3}
((${#targets[@]} > 0)) || targets=(kafka seedlog flushed)
if ((${#cases[@]} == 0)); then
    if ((scale > 1)); then cases=(produce-100); else cases=("${ALL_CASES[@]}"); fi
fi

out=target/bench
figures=$out/figures.tsv
mkdir -p "$out"
: >"$figures"
work=$(mktemp -d)

clean_up() {
    for node in "$work"/*/; do target_end; done
    rm -rf "$work"
}
trap clean_up EXIT
trap 'exit 130' INT TERM

# Measures the cases with the current target.
measure_cases() {
    local each
    for each in "${cases[@]}"; do
        [[ $target_label != flushed ]] || case_makes_sense_flushed "$each" || continue
        echo "round $round, $target_label, $each" >&2
        case_run "$each"
    done
}

# Starts the targets one after the other, in each round.
measure_apart() {
    local target
    for ((round = 1; round <= rounds; round++)); do
        for target in "${targets[@]}"; do
            target_label=$(target_label_of "$target")
            node=$work/$target_label
            target_start_and_produce "$target"
            measure_cases
            figure resident MB "$(resident_mb "${pids[@]}")"
            target_end
            rm -rf "$node"
        done
    done
}

# Starts all targets, and lets them take turns. The first round is the warm-up. Odd rounds have the reverse order,
# so that no target always runs after the same other one.
measure_together() {
    local target turn
    local -A processes=() addresses=()
    for ((round = 0; round <= rounds; round++)); do
        for ((turn = 0; turn < ${#targets[@]}; turn++)); do
            target=${targets[round % 2 ? ${#targets[@]} - 1 - turn : turn]}
            target_label=$(target_label_of "$target")
            node=$work/$target_label
            if ((round == 0)); then
                target_start_and_produce "$target"
                processes[$target]=${pids[*]} addresses[$target]=$bootstrap
            fi
            read -r -a pids <<<"${processes[$target]}"
            bootstrap=${addresses[$target]}
            measure_cases
        done
        ((round > 0)) || : >"$figures"
    done
}

# The first access to a page of memory is slow in a virtual machine. This touches the memory before the first target
# starts, so that it has no disadvantage.
touch_memory() {
    local file=$work/memory
    dd if=/dev/zero "of=$file" bs=1M count=$((6144 / scale)) status=none
    rm "$file"
}

target_prepare
touch_memory
if [[ -n $together ]]; then measure_together; else measure_apart; fi
labels=()
for target in "${targets[@]}"; do labels+=("$(target_label_of "$target")"); done
if [[ ${targets[*]} == *-tls* ]]; then
    measure_tls_engine
    labels+=(SSLEngine)
fi
awk -v labels="${labels[*]}" -v range="$together" -f ci/bench/table.awk "$figures"
