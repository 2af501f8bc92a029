#!/usr/bin/env bash
# Runs each class that has a jqwik property with fresh seeds. The report of a failure has the seed that repeats it.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

classes=$(git grep -lE '^ +@Property' -- '*Test.java' | sed -E 's|.*/||; s|\.java$||' | paste -sd,)
verify_only "-Dtest=$classes" -Dsurefire.failIfNoSpecifiedTests=false -Dseedlog.properties.seed=random
