#!/usr/bin/env bash
# Checks that the tests of the simulator find planted bugs, each within its number of seeds, from any first seed.
# specs/MUTANTS.md lists a bug for each kind of fault, which is found with this kind of fault alone, and not without
# faults. It also lists a bug for each check, which no other check finds. Each scenario with a planted bug must fail.
# The script takes some minutes, so it is not part of the build.
#
#   ci/mutants.sh      all bugs, from seed 1 on
#   ci/mutants.sh 3    all bugs, from each of three seeds on
set -euo pipefail
cd "$(dirname "$0")/.."
# shellcheck source=ci/lib.sh
source ci/lib.sh

log=$(mktemp)
trap 'rm -f "$log"' EXIT

# Each planted bug loads the simulator again. A JVM for each test class keeps the code cache from running full. A class
# runs its seeds on one thread, so two classes run at a time.
status=0
./mvnw -B -pl sim -am verify \
    -Dtest='MutantTest,StoryMutantTest,SingleFaultTest,SingleCheckTest,PropertyMutantTest,ShrinkMutantTest' \
    -Dsurefire.failIfNoSpecifiedTests=false -DreuseForks=false -DforkCount=2 -Dseedlog.log.level=off \
    -Dseedlog.mutants=all -Dseedlog.mutants.ranges="${1:-1}" \
    -Dcheckstyle.skip -Dspotless.check.skip -Drules.determinism.skip=true >"$log" 2>&1 || status=$?
cut -c1-300 "$log" | grep -aE '^\[(ERROR|INFO|WARNING)\] +Tests run:|^\[ERROR\]' | tail -n 40
((status == 0)) || fail "a planted bug was not found, or by another check than expected"
grep -aqE 'Tests run: [1-9][0-9]*, .* in dev.seedlog.sim.mutant.MutantTest' "$log" || fail "the planted bugs were not run"
