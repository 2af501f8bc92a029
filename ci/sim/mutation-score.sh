#!/usr/bin/env bash
# Measures how many automatically generated mutants the simulator's seeds detect; see specs/testing/mutants.md.
# If a run is interrupted, running it again at the same commit continues with the remaining mutants.
#
#   ci/sim/mutation-score.sh [SAMPLE]     SAMPLE is the number that selects the random sample; the default is 1
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/sim-tests.sh
source ci/lib/sim-tests.sh

sample=${1:-1}
out=$PWD/target/mutation-score/$(git rev-parse --short HEAD)-$sample
mkdir -p "$out"
build_sim_tests "$out/build.log"

# step COMMAND DIRECTORY [ARGUMENT]: runs with the classes in DIRECTORY/classes in place of the original classes
step() {
    class_overlay=$2/classes run_sim_program 20 -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m \
        dev.seedlog.sim.mutant.SampledMutants "$@"
}

if [[ ! -f $out/mutant-00/seeds ]]; then
    rm -rf "$out/classes"
    step generate "$out" "$sample"
    step cover "$out"
fi
for mutant in "$out"/mutant-*; do
    [[ -f $mutant/result ]] || step test "$mutant"
    echo "$(<"$mutant/result") | $(<"$mutant/description")"
done
cut -d: -f1 "$out"/mutant-*/result | sort | uniq -c
