#!/usr/bin/env bash
# Checks that the simulator finds the planted bugs (specs/testing/mutants.md). Each trial of a bug prints one line as soon as it
# is decided, with the seed that found the bug. `ci/full --list` has the minutes of their parts.
#
#   ci/sim/mutants.sh                    all trials
#   ci/sim/mutants.sh READ_TWICE ...     those of these bugs
#   ci/sim/mutants.sh scenarios ...      those of these parts: seeds, checks, faults, scenarios, shrinking, model
#   ci/sim/mutants.sh --share 2/5 ...    only the second fifth of these trials
#   ci/sim/mutants.sh --from 100000 ...  searches from this seed on, instead of seed 1
#   ci/sim/mutants.sh --list ...         only lists these trials
#   ci/sim/mutants.sh --record ...       remembers each detecting seed, which the next run tries first
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

TRIAL_MINUTES=15
logs=target/mutants
REMEMBERED=ci/sim/mutant-seeds.tsv
share=1/1 from=1 only_list=false is_recorded=${SEEDLOG_CI_RECORDING:-false}
while [[ ${1:-} == --* ]]; do
    case $1 in
        --share) share=${2:-} && shift ;;
        --from) from=${2:-} && shift ;;
        --list) only_list=true ;;
        --record) is_recorded=true ;;
        *) fail "there is no option $1" ;;
    esac
    shift || true
done
[[ $from =~ ^[1-9][0-9]*$ ]] || fail "--from needs a seed"
[[ $share =~ ^([1-9][0-9]*)/([1-9][0-9]*)$ ]] && ((BASH_REMATCH[1] <= BASH_REMATCH[2])) || fail "--share needs N/M"

trials() {
    local seed
    seed=$(awk -F '\t' -v trial="$*" '$1 == trial { print $2 }' "$REMEMBERED")
    run_sim_program "$TRIAL_MINUTES" -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m \
        "-Dseedlog.mutants.from=$from" "-Dseedlog.mutants.remembered=${seed:-0}" \
        "-Dseedlog.mutants.passed=$PWD/$logs/passed" dev.seedlog.sim.mutant.Trials "$@"
}

# decide PART BUG FINDER: runs one trial, and prints its line
decide() {
    local log=$logs/$1-$2-$3.log status=0 result
    SECONDS=0
    trials "$@" >"$log" 2>&1 || status=$?
    result=$(tail -n 1 "$log" | cut -c1-200)
    ((status != 124)) || result="not decided in $TRIAL_MINUTES minutes"
    if ((status == 0)); then
        printf 'ok     %4d s  %s: %s\n' "$SECONDS" "$*" "$result"
        [[ ! $result =~ ^seed\ ([0-9]+) ]] || printf '%s\t%s\n' "$*" "${BASH_REMATCH[1]}" >>"$logs/found.tsv"
    else
        printf 'FAILED %4d s  %s: %s (%s)\n' "$SECONDS" "$*" "$result" "$log"
    fi
    ((status == 0))
}

# Merges this run's seeds into the list, and drops trials that no longer exist.
remember_seeds() {
    awk -F '\t' 'NF == 2 { seed[$1] = $2 } NF == 1 && $1 in seed { print $1 "\t" seed[$1] }' \
        "$REMEMBERED" "$logs/found.tsv" - <<<"$all" >"$logs/merged.tsv"
    mv "$logs/merged.tsv" "$REMEMBERED"
}

rm -rf "$logs/passed"
mkdir -p "$logs/passed"
build_sim_tests "$logs/build.log"
all=$(trials)
for name in "$@"; do
    grep -qE "^$name |^[a-z]+ $name " <<<"$all" || fail "there is no bug or part '$name'; --list shows them"
done
selected=$(awk -v names=" $* " -v share="${share%/*}" -v shares="${share#*/}" \
    '(names == "  " || index(names, " " $1 " ") || index(names, " " $2 " ")) && count++ % shares == share - 1' <<<"$all")
[[ -n $selected ]] || fail "the share $share has no trials"
if $only_list; then
    echo "$selected"
    exit
fi

export -f run_sim_program trials decide
export TRIAL_MINUTES REMEMBERED logs from
: >"$logs/found.tsv"
! $is_recorded || trap remember_seeds EXIT
xargs -P "$(nproc)" -L 1 bash -c 'decide "$@"' decide <<<"$selected" || fail "some trials have failed"
echo "all $(wc -l <<<"$selected") trials are fine"
