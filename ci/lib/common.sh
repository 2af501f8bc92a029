# Functions for the scripts of ci/. Source it from the root of the checkout.
# shellcheck shell=bash

# The heap of each bin/seedlog that a script starts. By default, it would be a fraction of the host's memory.
export KAFKA_HEAP_OPTS=${KAFKA_HEAP_OPTS:--Xms64m -Xmx1g}

# shellcheck disable=SC2034
CONDA_CONFLUENT_KAFKA=2.14.0

fail() {
    echo "FAILED: $*" >&2
    exit 1
}

# Copies the checkout without build results. The copy includes the commit, which the build reads with git.
copy_sources() {
    mkdir -p "$1"
    tar --create --exclude=target --exclude=node_modules . | tar --extract --directory "$1"
}

# need_package NAME: installs a Debian package, unless it is installed
need_package() {
    local sudo=''
    dpkg -s "$1" >/dev/null 2>&1 && return
    [[ $(id -u) == 0 ]] || sudo=sudo
    $sudo apt-get -qq update
    DEBIAN_FRONTEND=noninteractive $sudo apt-get -qq -y install "$1" >/dev/null
}

# use_conda NAME PACKAGE...: installs conda-forge packages into target/NAME on first use, and adds them to PATH
use_conda() {
    local prefix=$PWD/target/$1
    if [[ ! -e $prefix/complete ]]; then
        command -v micromamba >/dev/null || fail "micromamba is missing; it installs ${*:2} from conda-forge"
        rm -rf "$prefix"
        micromamba create -q -y -p "$prefix" -c conda-forge "${@:2}" >&2 || fail "micromamba"
        touch "$prefix/complete"
    fi
    PATH=$prefix/bin:$PATH
}

# The folder of an installed JDK with this major version; empty if there is none.
jdk_home() {
    local home line
    for home in /usr/lib/jvm/* /opt/*jdk* /opt/hostedtoolcache/Java_*/*/* "${JAVA_HOME:-/nonexistent}"; do
        [[ -x $home/bin/javac && -r $home/release ]] || continue
        line=$(grep '^JAVA_VERSION=' "$home/release")
        if [[ $line == "JAVA_VERSION=\"$1"[.\"]* ]]; then
            echo "$home"
            return
        fi
    done
}

# Exports JAVA_HOME with the folder of JDK 25.
select_jdk() {
    JAVA_HOME=$(jdk_home 25)
    [[ -n $JAVA_HOME ]] || fail "there is no JDK 25; install it in /usr/lib/jvm, or set JAVA_HOME to its folder"
    export JAVA_HOME
}

# Fails unless Node.js 26 or newer is installed. Debian's package is too old.
require_nodejs() {
    [[ $(node --version 2>/dev/null) =~ ^v([0-9]+) ]] && ((BASH_REMATCH[1] >= 26)) && command -v npm >/dev/null \
        || fail "install Node.js 26 or newer, with npm"
}

# build_once NAME COMMAND...: runs a build step, unless an earlier check in the same run of ci/full has completed it
build_once() {
    local marker=${SEEDLOG_CI_BUILDS:+$SEEDLOG_CI_BUILDS/$1}
    [[ ! -e $marker ]] || return 0
    "${@:2}" || return
    [[ -z $marker ]] || touch "$marker"
}
