#!/usr/bin/env bash
# Runs other people's libraries in the test kit, each with a class path of its own.
#
#   ci/sim/check-libraries.sh [--no-build] bugs             two public bugs fail only in the affected releases
#   ci/sim/check-libraries.sh [--no-build] table [GREP...]  each row of the guide's table passes with its versions
#
# The arguments of grep select rows, as in: table -v Spring
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/testkit.sh
source ci/lib/testkit.sh

guide=specs/guides/test.md
libraries=sim/examples/libraries

# expect_jar PROJECT ARTIFACT VERSION: the project's last test had this jar on its class path
expect_jar() {
    local jars
    jars=$(grep -h '"surefire.test.class.path"' "$1"/target/surefire-reports/TEST-*.xml | grep -o '[^/]*\.jar')
    grep -Fqx "$2-$3.jar" <<<"$jars" || fail "the test ran without $2 $3, but with: $(grep -F "$2" <<<"$jars" | xargs)"
}

# check_bug PROFILE ARTIFACT FAULTY FIXED PATTERN...: the report of the faulty release matches all patterns
check_bug() {
    local pattern
    maven_with_testkit "$libraries" test "-P$1" "-Drelease=$3" -Dmaven.test.failure.ignore
    expect_jar "$libraries" "$2" "$3"
    for pattern in 'Seed [0-9]+ fails' "${@:5}"; do
        grep -Eq "$pattern" "$libraries"/target/surefire-reports/*.txt || fail "the report of $2 $3 lacks '$pattern'"
    done
    maven_with_testkit "$libraries" test "-P$1" "-Drelease=$4"
    expect_jar "$libraries" "$2" "$4"
    echo "$2: $3 fails and $4 passes, as they should"
}

check_bugs() {
    check_bug autocommit kafka-clients 3.2.1 3.2.3 'Found duplicate' 'polled .*\[order-[0-9]+ at'
    check_bug asyncacks spring-kafka 4.0.7 4.0.8 '^  faults:' 'shipping-. owns orders-.* and lags by' \
        'it last received records'
}

# check_row LINK VERSIONS: the folder of the linked test names its Maven profile
check_row() {
    local project artifact version
    local -a goal=()
    if [[ $1 =~ $libraries/src/test/java/example/([a-z]+)/([A-Za-z]+)\.java ]]; then
        project=$libraries
    elif [[ $1 =~ sim/examples/src/([a-z]+)/.*/([A-Za-z]+)\.java ]]; then
        project=sim/examples
    elif [[ $1 == *sim/examples/quarkus/* ]]; then
        project=sim/examples/quarkus
        goal=(verify)
    else
        fail "$guide: the row '$1' links to no example"
    fi
    ((${#goal[@]})) || goal=(test "-P${BASH_REMATCH[1]}" "-Dtest=${BASH_REMATCH[2]}")
    maven_with_testkit "$project" "${goal[@]}" -DskipEmbedded -Dseedlog.seed=1..2
    while read -r artifact version; do
        expect_jar "$project" "$artifact" "$version"
    done <<<"${2//,/$'\n'}"
    echo "passed with$2"
}

check_table() {
    local rows link versions
    rows=$(sed -n '/^| library and its test |/,/^$/p' "$guide" | sed '1,2d; /^$/d' | grep "${@:-.}") || fail "$guide has no such row"
    while IFS='|' read -r _ link versions _; do
        check_row "$link" "$versions" </dev/null
    done <<<"$rows"
}

if [[ ${1:-} == --no-build ]]; then
    shift
else
    build_testkit
fi
[[ ${1:-} =~ ^(bugs|table)$ ]] || fail "there is no check '${1:-}': see the head of $0"
"check_$1" "${@:2}"
