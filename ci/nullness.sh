#!/usr/bin/env bash
# Checks src/main of all modules with NullAway. It compiles a copy, because the checker sees only what javac compiles.
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=ci/lib.sh
source ci/lib.sh

copy=target/nullness
rm -rf "$copy"
copy_sources "$copy"
(cd "$copy" && ./mvnw -B -ntp -q -Pnullness compile)
rm -rf "$copy"
echo "NullAway has no findings"
