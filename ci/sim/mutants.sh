#!/usr/bin/env bash
# Checks that the simulator finds the planted bugs of specs/MUTANTS.md. Each trial of a bug prints one line as soon as it
# is decided, with the seeds that it needed. All trials take hours; `ci/full --list` has the minutes of their parts.
#
#   ci/sim/mutants.sh                    all trials
#   ci/sim/mutants.sh READ_TWICE ...     those of these bugs
#   ci/sim/mutants.sh scenarios ...      those of these parts: seeds, checks, faults, scenarios, shrinking, model
#   ci/sim/mutants.sh --share 2/5 ...    only the second fifth of these trials
#   ci/sim/mutants.sh --from 100000 ...  searches from this seed on, instead of seed 1
#   ci/sim/mutants.sh --list ...         only lists these trials
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

TRIAL_MINUTES=15
logs=target/mutants
share=1/1 from=1 only_list=false
while [[ ${1:-} == --* ]]; do
    case $1 in
        --share) share=${2:-} && shift ;;
        --from) from=${2:-} && shift ;;
        --list) only_list=true ;;
        *) fail "there is no option $1" ;;
    esac
    shift || true
done
[[ $from =~ ^[1-9][0-9]*$ ]] || fail "--from needs a seed"
[[ $share =~ ^([1-9][0-9]*)/([1-9][0-9]*)$ ]] && ((BASH_REMATCH[1] <= BASH_REMATCH[2])) || fail "--share needs N/M"

trials() {
    run_sim_program "$TRIAL_MINUTES" -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m \
        "-Dseedlog.mutants.from=$from" dev.seedlog.sim.mutant.Trials "$@"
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
    else
        printf 'FAILED %4d s  %s: %s (%s)\n' "$SECONDS" "$*" "$result" "$log"
    fi
    ((status == 0))
}

mkdir -p "$logs"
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
export TRIAL_MINUTES logs from
xargs -P "$(nproc)" -L 1 bash -c 'decide "$@"' decide <<<"$selected" || fail "some trials have failed"
echo "all $(wc -l <<<"$selected") trials are fine"
