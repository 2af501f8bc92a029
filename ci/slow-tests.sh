#!/usr/bin/env bash
# Runs the tests with the tag "slow", which ./mvnw verify leaves out.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=ci/lib.sh
source ci/lib.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

find . -path '*/target/surefire-reports' -prune -exec rm -rf {} +
verify . -Dgroups=slow -DexcludedGroups= -Dcheckstyle.skip -Dspotless.check.skip
