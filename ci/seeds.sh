#!/usr/bin/env bash
# Runs simulated clusters. Each seed has kills, power failures, pauses, and faults of clocks, networks and disks, and
# the history of its clients is checked. One seed in 50 runs twice. The script fails if a kind of fault, or an expected
# rare path, never happened. The seeds depend on the sources: a change has other seeds, and equal sources have equal
# ones.
#
#   ci/seeds.sh            300 seeds
#   ci/seeds.sh 1000       more
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=ci/lib.sh
source ci/lib.sh

seeds=${1:-300}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

first=$(($(sources_number) * 1000 + 1))
last=$((first + seeds - 1))
echo "seeds $first..$last"
bin/seedlog sim --seeds "$first..$last" --jobs "$(nproc)" --verify-determinism 2>"$work/log" | grep -v '^seed [0-9]* ok' \
    || { tail -n 100 "$work/log"; fail "some seeds are not fine"; }
echo "$seeds seeds are fine"
