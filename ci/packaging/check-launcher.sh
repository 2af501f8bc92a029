#!/usr/bin/env bash
# Checks bin/seedlog: it works through a link, reports wrong usage clearly, and has the documented exit statuses.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$PWD
ln -s "$root/bin/seedlog" "$work/link"
cd "$work"

# expect STATUS TEXT ARGUMENTS...: expects the exit status, and one line on standard error that contains the text
expect() {
    local status=$1 text=$2 got=0
    shift 2
    "$work/link" "$@" >"$work/out" 2>"$work/err" || got=$?
    [[ $got == "$status" ]] || fail "seedlog $*: status $got, not $status: $(cat "$work/err")"
    if [[ -n $text ]]; then
        [[ $(wc -l <"$work/err") == 1 ]] || fail "seedlog $*: not one line: $(cat "$work/err")"
        grep -qF -- "$text" "$work/err" || fail "seedlog $*: '$text' is not in: $(cat "$work/err")"
    fi
    echo "ok: seedlog $* -> $got $text"
}

expect 0 "" --version
grep -qE "commit ($(git -C "$root" rev-parse HEAD)|unknown)" "$work/out" || echo "note: built from another commit"
expect 0 "" --help
expect 0 "" start --help
expect 0 ""
expect 2 "there is no command 'frobnicate'" frobnicate
expect 2 "there is no option '--frobnicate'" start --frobnicate
expect 2 "takes no arguments" build-cache now
mkdir -m 777 "$work/public"
SEEDLOG_CDS=$work/public/cache expect 5 "only you and root may write there" build-cache
mkdir -p "$work/old-jdk/bin"
install -m 755 /dev/null "$work/old-jdk/bin/java"
echo 'JAVA_VERSION="24.0.2"' >"$work/old-jdk/release"
JAVA_HOME=$work/old-jdk expect 2 "is Java 24.0.2; install a JDK 25 or newer" --version
expect 2 "is not KEY=VALUE" start --override nonsense
expect 2 "there is no such file" start --config /does/not/exist
expect 2 "it must be an int of at least 1" start --override num.partitions=0
echo "log.dirs=$work/missing" >"$work/server.properties"
printf 'process.roles=broker,controller\nnode.id=1\nlisteners=PLAINTEXT://:9092,CONTROLLER://:9093\n' \
    >>"$work/server.properties"
echo "controller.listener.names=CONTROLLER" >>"$work/server.properties"
expect 2 "of log.dirs does not exist" start --config "$work/server.properties"
[[ ! -e $work/missing && ! -e $work/data ]] || fail "a start that failed left a data directory"

# JMX without authentication binds loopback, unless the user names a host. This JDK only prints its arguments.
mkdir -p "$work/echo-jdk/bin"
printf '#!/bin/sh\necho "$@"\n' >"$work/echo-jdk/bin/java"
chmod +x "$work/echo-jdk/bin/java"
echo 'JAVA_VERSION="25"' >"$work/echo-jdk/release"
jmx_binds_loopback() {
    env JAVA_HOME="$work/echo-jdk" SEEDLOG_CDS=off JMX_PORT=9999 "$@" "$work/link" start >"$work/out" ||
        fail "the launcher failed with $*"
    grep -qF jmxremote.host=127.0.0.1 "$work/out"
}
jmx_binds_loopback || fail "JMX_PORT alone is open to the network"
for option in KAFKA_OPTS=-Djava.rmi.server.hostname=localhost KAFKA_JMX_OPTS=-Dcom.sun.management.jmxremote.ssl=true; do
    if jmx_binds_loopback "$option"; then fail "JMX binds loopback despite $option"; fi
done
echo "ok: JMX without authentication binds loopback"
