#!/usr/bin/env bash
# Runs the tests with the tag "slow", which ./mvnw verify leaves out.
#
#   ci/build/slow-tests.sh                                   all of them
#   ci/build/slow-tests.sh '!apache-kafka' [MAVEN OPTIONS]   those that also match this expression of JUnit tags
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

verify_only "-Dgroups=slow${1:+ & ($1)}" -DexcludedGroups= "${@:2}"
