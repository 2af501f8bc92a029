#!/usr/bin/env bash
# Checks that a seed always has the same run: twice in one JVM with other seeds in between, in a new JVM, and in JVMs
# with other hash codes, collectors, locales and compilers, or without a compiler.
#
#   ci/sim/determinism.sh              80 seeds in each JVM, 4 short ones without a compiler
#   ci/sim/determinism.sh 200 10       more
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# The launcher sizes the heap of the simulator by its jobs.
unset KAFKA_HEAP_OPTS

seeds=${1:-80}
interpreted=${2:-4}
jobs=$(nproc)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

other_world=(-XX:+UnlockExperimentalVMOptions -XX:+UnlockDiagnosticVMOptions -XX:hashCode=2 -XX:-UseSerialGC
    -XX:+UseParallelGC -Xshare:off -XX:-UseCompressedOops -XX:-UseCRC32CIntrinsics -XX:-UseLibmIntrinsic
    -XX:ActiveProcessorCount=1 -Duser.language=tr -Duser.country=TR -Duser.timezone=Pacific/Chatham
    -Dfile.encoding=US-ASCII -XX:TieredStopAtLevel=4)
# With few seeds, the launcher disables the optimizing compiler, so this enables it.
other_compiler=(-XX:TieredStopAtLevel=4 -XX:+UnlockExperimentalVMOptions -XX:+UnlockDiagnosticVMOptions
    -XX:hashCode=0 -XX:+StressLCM -XX:+StressGCM -XX:+StressIGVN -XX:StressSeed=7)

# run NAME ARGUMENTS...: runs seeds, and writes a line for each one, in order
run() {
    local name=$1
    shift
    bin/seedlog sim "$@" 2>"$work/log" >"$work/$name.all" || { tail -n 60 "$work/log" "$work/$name.all"; fail "$name"; }
    grep '^seed ' "$work/$name.all" | tr -s ' ' | sort -n -k2,2 >"$work/$name"
}

# same NAME: checks that a run has the same results as the first one
same() {
    diff "$work/first" "$work/$1" || fail "$1: other runs than in the first JVM"
    echo "ok: $1"
}

# Runs the shortest seeds, each in a JVM without a compiler.
interpret() {
    local name=$1
    sort -n -k5,5 "$work/first" | head -n "$interpreted" | sort -n -k2,2 >"$work/short"
    awk '{ print $2 }' "$work/short" | SEEDLOG_OPTS=-Xint xargs -P "$jobs" -n 1 \
        sh -c 'bin/seedlog sim --seed "$1" 2>/dev/null || true' sh | grep '^seed ' | tr -s ' ' \
        | sort -n -k2,2 >"$work/interpreted"
    diff "$work/short" "$work/interpreted" || fail "$name: other runs than in the first JVM"
    echo "ok: $name"
}

select_jdk
started=$SECONDS
run first --seeds "1..$seeds" --jobs "$jobs" --twice
echo "ok: $seeds seeds twice in one JVM with others in between"
run fresh --seeds "1..$seeds" --jobs 1
same fresh
SEEDLOG_OPTS="${other_world[*]}" run other-world --seeds "1..$seeds" --jobs "$jobs"
same other-world
SEEDLOG_OPTS="${other_compiler[*]}" run other-compiler --seeds "1..$seeds" --jobs "$jobs"
same other-compiler
interpret no-compiler
echo "$seeds seeds are the same runs in all JVMs ($((SECONDS - started)) s)"
