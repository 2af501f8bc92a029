#!/usr/bin/env bash
# Checks all sources with Checkstyle, and src/main with Error Prone, NullAway and the compiler's Javadoc reference check.
# It compiles a copy, because the checkers see only what javac compiles.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

copy=target/static-analysis
rm -rf "$copy"
copy_sources "$copy"
(cd "$copy" && ./mvnw -B -ntp -q -Pstatic-analysis compile)
rm -rf "$copy"
echo "static analysis has no findings"
