#!/usr/bin/env bash
# Reproduces the first three kafka-clients bugs of specs/testing/bugs-found.md in the simulator, and tests their workarounds.
#
#   ci/sim/client-bugs.sh [--no-build] [auto-commit] [long-job] [renew-stall]    the default is all three
#
# Succeeds only if each bug causes the expected failure and all of its workarounds pass.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/testkit.sh
source ci/lib/testkit.sh

project=sim/examples/libraries

# reproduce TEST PATTERN: prints the report of the test's "bug" method, which must match the pattern
reproduce() {
    local log=$project/target/$1.log report=$project/target/surefire-reports/example.clientbugs.$1.txt
    mkdir -p "$project/target"
    echo "Running $1; Maven's output is in $log"
    if maven_with_testkit "$project" test -Pclientbugs "-Dtest=$1#bug" >"$log" 2>&1; then
        fail "$1 passed, so the bug was not reproduced"
    fi
    grep -Eqs "Seed [0-9]+ fails.*$2" "$report" || fail "$1 failed for an unexpected reason; see $log"
    # Only the last failure has the complete report.
    awk '/Seed [0-9]+ fails/ { text = "" } { text = text $0 "\n" } /^  page: / { print text; exit }' "$report"
    maven_with_testkit "$project" test -Pclientbugs "-Dtest=$1#workaround*" >>"$log" 2>&1 ||
        fail "a workaround in $1 failed; see $log"
    echo "$1: reproduced the bug, and the workarounds passed"
}

if [[ ${1:-} == --no-build ]]; then
    shift
else
    echo "Building the test kit"
    build_testkit
fi
(($#)) || set -- auto-commit long-job renew-stall
for bug in "$@"; do
    case $bug in
        auto-commit) reproduce EarlyAutoCommitTest 'shipped orders' ;;
        long-job) reproduce LongJobTest 'All records must be acknowledged' ;;
        renew-stall) reproduce RenewStallTest 'finished jobs' ;;
        *) fail "unknown bug '$bug': choose auto-commit, long-job or renew-stall" ;;
    esac
done
