# Runs the Maven build for the scripts that users run. It also works on macOS. Releases do not contain this file.
# shellcheck shell=bash

# Fails with advice unless Maven would run on a JDK 25 or newer. A Java runtime is not enough, because it has no compiler.
require_jdk() {
    local java=${JAVA_HOME:+$JAVA_HOME/bin/}java settings problem
    local java_home=$'java\\.home = ([^\n]*)' version='java\.specification\.version = ([0-9]+)'
    if ! settings=$("$java" -XshowSettings:properties -version 2>&1) || [[ ! $settings =~ $version ]]; then
        problem="$java cannot be run"
    elif ((BASH_REMATCH[1] < 25)); then
        problem="$java is older than Java 25"
    elif [[ $settings =~ $java_home && ! -x ${BASH_REMATCH[1]}/bin/javac ]]; then
        problem="${BASH_REMATCH[1]} has no Java compiler"
    else
        return 0
    fi
    echo "seedlog: $problem; to build Seedlog, install a JDK 25 or newer, or set JAVA_HOME to one" >&2
    return 2
}

# Reduces Maven's output to its errors, and a line for each module.
show_progress() {
    local line module='^\[INFO\] Building (.*[^ ]) [^ ]+ +(\[[0-9]+/[0-9]+\])$'
    while IFS= read -r line; do
        if [[ $line =~ $module ]]; then
            echo "  ${BASH_REMATCH[2]} ${BASH_REMATCH[1]}"
        elif [[ $line != *\[INFO\]* && $line != *\[WARNING\]* ]]; then
            echo "$line"
        fi
    done
}

# run_maven ARGUMENT...: runs Maven in the current checkout, with its progress on standard error. Needs pipefail.
run_maven() {
    ./mvnw -B -ntp "$@" </dev/null | show_progress >&2
}
