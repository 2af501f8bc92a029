#!/usr/bin/env bash
# Writes timeline pages, and filters and clicks them in headless Chromium. The screenshots are kept in target/page.
#
#   ci/sim/check-page.sh                 all checks
#   ci/sim/check-page.sh -k million      those with this word in their name
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

need_browser
/usr/bin/python3 ci/sim/page/check.py -v "$@"
