#!/usr/bin/env bash
# Builds the test kit, and runs the tests of sim/examples against its jars. Seedlog is not installed.
#
#   ci/sim/examples.sh                                   all examples but the faulty ones
#   ci/sim/examples.sh --no-build -Dtest=FailoverTest    with the jars of the last build; other arguments go to Maven
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/testkit.sh
source ci/lib/testkit.sh

if [[ ${1:-} == --no-build ]]; then
    shift
else
    build_testkit
fi
maven_with_testkit sim/examples test "$@"
