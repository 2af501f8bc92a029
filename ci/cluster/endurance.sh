#!/usr/bin/env bash
# Runs three nodes under constant client churn, and checks that their resource usage levels off. EnduranceCheck.java has
# the scenario. Runs shorter than about 45 minutes can fail because the nodes are still warming up.
#
#   ci/cluster/endurance.sh [MINUTES]     the default is 90
#
# The logs, the samples and their plot, endurance.svg, stay in target/endurance.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh
# shellcheck source=ci/lib/s3.sh
source ci/lib/s3.sh

minutes=${1:-90} work=$PWD/target/endurance
[[ $minutes =~ ^[1-9][0-9]*$ ]] || fail "usage: ci/cluster/endurance.sh [MINUTES]"

plot() {
    gnuplot <<END
set terminal svg size 900,520 font 'sans-serif,12' background 'white'
set output '$work/endurance.svg'
set multiplot layout 2,3
array titles = ['Live heap (MB)', 'Resident memory (MB)', 'File descriptors', 'Threads', 'Disk usage (MB)']
set xlabel 'Minutes'; set xrange [0:*]; set yrange [0:*]; set offsets 0, 0, graph 0.1, 0; set grid ytics; unset key
samples(node) = sprintf("< awk '\$2 == %d' '$work/resources.tsv'", node)
do for [i = 1:5] {
    set title titles[i]
    if (i == 5) { set key at screen 0.98, 0.3 }
    plot samples(1) using 1:(column(i + 2)) with lines lc 'gray' title 'Nodes 1 and 2, restarted', \
        samples(2) using 1:(column(i + 2)) with lines lc 'gray' notitle, \
        samples(3) using 1:(column(i + 2)) with lines lc '#1565c0' lw 2 title 'Node 3, never restarted'
}
unset multiplot
END
}

need gnuplot gnuplot-nox
export KAFKA_HEAP_OPTS=-Xmx256m TEST_S3_SERVER=minio
bin/seedlog version
rm -rf "$work"
./mvnw -q -B -ntp -f ci/clients/kafka-clients-4/pom.xml dependency:build-classpath -Dmdep.outputFile="$work/classpath"
CHECK_LIBRARIES=$(<"$work/classpath")
trap 's3_kill "$work/store"; [[ ! -f $work/resources.tsv ]] || plot' EXIT
s3_start "$work/store"
s3_tier_to endurance
exec_cluster_check EnduranceCheck "$work" "$minutes" "$(printf '%s\n' "${CLUSTER_SETTINGS[@]}")" &
wait $!
