#!/usr/bin/env bash
# Runs simulated and embedded tests with Gradle, using the build file in specs/guides/test.md.
#
#   ci/sim/check-gradle.sh [--no-build]
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/testkit.sh
source ci/lib/testkit.sh

gradle_version=9.3.1
installation=$PWD/target/gradle-$gradle_version
# The space checks that the agent's path is quoted correctly.
work="$PWD/target/gradle check"
project=$work/project
log=$work/gradle.log

install_gradle() {
    [[ ! -x $installation/bin/gradle ]] || return 0
    command -v micromamba >/dev/null || fail "micromamba is missing; it installs Gradle from conda-forge"
    micromamba create -q -y -p "$installation" -c conda-forge --no-deps "gradle=$gradle_version"
}

create_project() {
    rm -rf "$project"
    mkdir -p "$project"/src/{main,test}/java
    cp sim/examples/src/main/java/example/shipping/Shipping.java "$project/src/main/java"
    cp sim/examples/src/test/java/example/{shipping/ShippingTest,embedded/FailoverTest}.java "$project/src/test/java"
    touch "$project/settings.gradle.kts"
    awk '/^```/ { inside = /kotlin/; next } inside' specs/guides/test.md >"$project/build.gradle.kts"
}

gradle_test() {
    "$installation/bin/gradle" --no-daemon --console=plain --gradle-user-home "$work/home" --project-dir "$project" \
        "-Dmaven.repo.local=$work/repository" test "$@" 2>&1 | tee "$log"
}

[[ ${1:-} == --no-build ]] || build_testkit
install_gradle
copy_testkit "$work/repository"
create_project

if gradle_test --tests '*.everyOrderIsShippedOnce'; then
    fail "the test did not find the duplicate shipment"
fi
failure=$(grep -Eo 'Seed [0-9]+ fails at .*Found duplicate' "$log" | tail -n 1) || fail "Gradle printed no report"
grep -q 'page: .*/build/seedlog/' "$log" || fail "the report does not refer to build/seedlog"
read -r seed faults _ < <(sed -n 's/.*repeat: //p' "$log" | tail -n 1)

if gradle_test --tests '*.everyOrderIsShippedOnce' "$seed" "$faults" || ! grep -Fq "$failure" "$log"; then
    fail "$seed $faults did not reproduce the failure"
fi
# The faulty application passes only if Gradle forwards these properties.
gradle_test "$seed" -Dseedlog.faults=none || fail "the tests failed without random faults"
[[ -s $project/build/test-results/test/TEST-example.embedded.FailoverTest.xml ]] || fail "FailoverTest did not run"
echo "Gradle $gradle_version: found and reproduced the failure, and passed the other tests"
