#!/usr/bin/env bash
# Builds the documentation site, and checks its search, diagrams, timeline, Javadoc and phone layout in headless Chromium.
# The screenshots are kept in target/site/screenshots.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

need_browser
ci/docs/site/build.sh
/usr/bin/python3 ci/docs/site/check.py -v "$@"
