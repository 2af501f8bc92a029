#!/usr/bin/env bash
# Checks Windows support with a Windows JDK under Wine, in a directory whose path has a drive letter and spaces: both
# .cmd scripts, the build, a node, the everyday commands, the simulator, and the tests that use files or the test kit.
# Installs Wine from Debian, and the JDK from conda-forge with micromamba. Uses the 3 ports from PORT on.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

TESTS='RealDisk*Test,RealFileSendingTest,RealNetworkTest,**/real/disk/*Test,**/real/store/*Test,StartCommandTest'
TESTS+=',Embedded*Test,**/app/FilesTest,DatabaseTest,SimulatedKafkaClientsTest'
port=${PORT:-28400} work=$(mktemp -d)
export WINEPREFIX=$work/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml=' LC_ALL=C.UTF-8
drive=$WINEPREFIX/drive_c launcher='bin\seedlog.cmd'
# wineserver only ends the processes of this WINEPREFIX.
kill_all() { wineserver --kill || true; wineserver --wait; }
trap 'kill_all; rm -rf "$work"' EXIT

windows() { wine cmd /c "$@" 2>&1 | sed -u -e 's/\r$//' -e '/^wine: /d' -e '/process group affinity/d'; }
seedlog() { windows "$launcher" "$@"; }

# expect STATUS TEXT ARGUMENT...: runs seedlog.cmd, and checks its exit status and output
expect() {
    local output status=0
    output=$(seedlog "${@:3}") || status=$?
    [[ $status == "$1" && $output == *"$2"* ]] || fail "seedlog ${*:3}: expected $1 and '$2', got $status: $output"
    echo "ok: seedlog ${*:3}"
}

await() {
    local deadline=$((SECONDS + 90))
    until "$@"; do
        ((SECONDS < deadline)) || fail "timed out waiting for $*: $(tail -n 30 "$work/node.log")"
        sleep 1
    done
}

# serve READY_TEXT ARGUMENT...
serve() {
    : >"$work/node.log"
    seedlog "${@:2}" >>"$work/node.log" &
    await grep -q "$1" "$work/node.log"
}

start_node() {
    serve '^ready' start --dir 'C:\my data' --port "$port" -o log.segment.delete.delay.ms=0 \
        -o seedlog.metrics.port=$((port + 1))
}

has_no_log() { ! compgen -G "$drive/my data/$1-*" >/dev/null; }

# Maven runs offline under Wine, so a build on Linux downloads the dependencies first.
prepare() {
    local version
    need wine wine
    command -v micromamba >/dev/null || fail "micromamba is missing; it installs the Windows JDK from conda-forge"
    windows ver
    micromamba create -q -y -p "$work/jdk" -c conda-forge --platform win-64 --no-deps openjdk=25 \
        || fail "micromamba could not install JDK 25 for Windows"
    mv "$work/jdk/Library/lib/jvm" "$drive/Program Files/jdk"
    # SecureRandom lists the network interfaces, and Wine 8 is missing one of the functions that the JDK uses for that.
    LC_ALL=C sed -i s/GetAnycastIpAddressTable/GetUnicastIpAddressTable/ "$drive/Program Files/jdk/bin/net.dll"
    copy_sources "$drive/my projects/seedlog"
    ./mvnw -q -B -P-lint package -pl sim/apps -am -Dtest=WindowsFilesTest -Dsurefire.failIfNoSpecifiedTests=false
    ci/packaging/dist
    mkdir -p "$drive/my release" "$drive/m2/wrapper/dists/seedlog"
    tar -xzf target/dist/seedlog-*.tar.gz --strip-components=1 -C "$drive/my release"
    linux_result=$("$drive/my release/bin/seedlog" sim --seed 3 | grep '^seed 3')
    # Wine has no curl.exe or tar.exe, so mvnw.cmd finds Maven already installed.
    version=$(sed -n 's/.*apache-maven-\(.*\)-bin.tar.gz/\1/p' .mvn/wrapper/maven-wrapper.properties)
    ./mvnw -q -B -N dependency:copy "-Dartifact=org.apache.maven:apache-maven:$version:tar.gz:bin" \
        "-DoutputDirectory=$work"
    tar -xzf "$work"/apache-maven-*.tar.gz -C "$drive/m2/wrapper/dists/seedlog"
    # Wine 8 cannot replace text in a delayed expansion, and .mvn/jvm.config has no placeholders.
    sed -i '/set "line=!line:/d' "$drive"/m2/wrapper/dists/seedlog/*/bin/mvn.cmd
    # Maven's own script finds this jar with a quoted wildcard, which Wine 8 does not expand.
    CLASSWORLDS_JAR=Z:$(echo "$drive"/m2/wrapper/dists/seedlog/*/boot/plexus-classworlds-*.jar)
    export CLASSWORLDS_JAR JAVA_HOME='C:\Program Files\jdk' MAVEN_USER_HOME='C:\m2'
    export MAVEN_ARGS="-o -Dmaven.repo.local=Z:$HOME/.m2/repository" SEEDLOG_BOOTSTRAP_SERVER=localhost:$port
}

check_release() {
    cd "$drive/my release"
    JAVA_HOME='C:\no jdk' expect 2 'install a JDK 25' --version
    expect 2 "there is no command 'frobnicate'" frobnicate
    SEEDLOG_OPTS=-XshowSettings:properties expect 0 'seedlog.s3.path = C:\my release\lib\s3' --version
    start_node
    expect 0 orders topic create orders -p 1
    windows "echo apples| $launcher produce orders"
    printf 'pears\r\n' >"$work/input"
    expect 0 '' produce orders <"$work/input"
    expect 0 apples consume orders --group billing -n 1
    curl -sf "localhost:$((port + 1))/metrics" | grep -F '="C:\\my data"' || fail "the log directory has a wrong name"
    kill_all
    start_node
    expect 0 '"pears"' consume orders --group billing -n 1 --json
    expect 0 orders topic delete orders
    await has_no_log orders
    expect 0 '' status
    ! grep ERROR "$work/node.log" || fail "the node logged an error"
    kill_all
    serve 'Try this' cluster --secure --nodes 1 --dir 'C:\my cluster' --port "$port" \
        --controller-port $((port + 1)) --broker-port $((port + 2))
    SEEDLOG_COMMAND_CONFIG=$(sed -n 's/.*"SEEDLOG_COMMAND_CONFIG=\(.*\)"/\1/p' "$work/node.log") \
        expect 0 bob user create bob --random-password --write-config 'C:\my cluster\bob.properties'
    kill_all
}

check_checkout() {
    cd "$drive/my projects/seedlog"
    expect 0 "$linux_result" sim --seed 3
    [[ $(seedlog --version) != *building* ]] || fail "an unchanged checkout was rebuilt"
    SEEDLOG_OPTS=-XshowSettings:properties expect 0 'seedlog\net-real\s3\target\lib' --version
    windows mvnw.cmd -q -B -P-lint package -pl net-real/cli,sim/apps -am "-Dtest=$TESTS" -DforkCount=1 \
        -Dsurefire.failIfNoSpecifiedTests=false
    summarize .
    echo 'invalid' >>core/pom.xml
    expect 5 'the build failed' --version
}

check prepare check_release check_checkout </dev/null
