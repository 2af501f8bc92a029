#!/usr/bin/env bash
# Writes timeline pages, and filters and clicks them in headless Chromium. The screenshots are kept in target/page.
#
#   ci/check-page.sh                 all checks
#   ci/check-page.sh -k million      those with this word in their name
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=ci/lib.sh
source ci/lib.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

need_browser
/usr/bin/python3 ci/page/check.py -v "$@"
