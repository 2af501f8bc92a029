# Functions that .ci/run and ci/full share. Source it from the root of the checkout, after ci/lib/common.sh.
# shellcheck shell=bash

headline() { printf '\n=== %s (after %d s)\n' "$*" "$SECONDS"; }

# check COMMAND...: runs commands one after the other; each one is a script with its arguments, divided by blanks
check() {
    local command
    local -a words
    for command in "$@"; do
        headline "$command"
        read -r -a words <<<"$command"
        "${words[@]}"
    done
}

# check_in_background COMMAND...: the same at the lowest priority, in a process group that ends with this script
check_in_background() {
    background_log=$(mktemp)
    set -m
    (
        renice -n 19 -p "$BASHPID" >/dev/null
        check "$@"
    ) </dev/null >"$background_log" 2>&1 &
    background=$!
    set +m
    trap 'kill -- "-$background" 2>/dev/null || true; rm -f "$background_log"' EXIT
}

# Waits for the checks in the background, prints their output, and fails if one of them has failed.
await_background() {
    local status=0
    wait "$background" || status=$?
    cat "$background_log"
    rm -f "$background_log"
    trap - EXIT
    return $status
}

# need COMMAND PACKAGE: a Debian package if the command is missing
need() {
    command -v "$1" >/dev/null && return
    local sudo=''
    [[ $(id -u) == 0 ]] || sudo=sudo
    $sudo apt-get -qq update
    DEBIAN_FRONTEND=noninteractive $sudo apt-get -qq -y install "$2" >/dev/null
}

# Installs MIT Kerberos's KDC and tools.
need_kerberos() {
    export PATH=$PATH:/usr/sbin
    need krb5kdc krb5-kdc
    need kadmin.local krb5-admin-server
    need kinit krb5-user
}

# Installs Chromium and Selenium. Only Debian's own Python finds Debian's modules.
need_browser() {
    need chromium chromium
    need chromedriver chromium-driver
    /usr/bin/python3 -c 'import selenium' 2>/dev/null || need selenium python3-selenium
}

# Sums the reports of surefire below a folder; no test at all is a failure too.
summarize() {
    find "$1" -path '*/target/surefire-reports/TEST-*.xml' -print0 | xargs -0 -r grep -h -m1 '<testsuite ' \
        | awk '{
              for (i = 1; i <= NF; i++) {
                  if (match($i, /^tests="[0-9]+/)) tests += substr($i, 8)
                  if (match($i, /^errors="[0-9]+/)) bad += substr($i, 9)
                  if (match($i, /^failures="[0-9]+/)) bad += substr($i, 11)
                  if (match($i, /^skipped="[0-9]+/)) skipped += substr($i, 10)
              }
              suites++
          } END {
              printf "surefire: %d tests in %d classes, %d failed, %d skipped\n", tests, suites, bad, skipped
              exit (tests == 0 || bad > 0)
          }'
}

# verify FOLDER [MORE ARGUMENTS OF MAVEN]: the README's test command
verify() {
    local status=0
    (cd "$1" && ./mvnw -B -ntp verify "${@:2}") || status=$?
    summarize "$1" || status=1
    ((status == 0)) || print_failed_logs "$1"
    return $status
}

# The README's test command with the compiler's analyzers. They see only what javac compiles, so all classes must go.
verify_and_analyze() {
    git ls-files '*pom.xml' | sed 's|pom.xml$|target/classes|' | xargs rm -rf
    verify . -Pstatic-analysis -Dcheckstyle.skip --fail-at-end
}

# Checkstyle reads only sources, so it can run beside the build.
check_style() { ./mvnw -B -ntp -q --threads 1 -Pstatic-analysis validate; }

# verify_only ARGUMENTS OF MAVEN: runs the tests that these select, in all modules, and sums up only their reports
verify_only() {
    find . -path '*/target/surefire-reports' -prune -exec rm -rf {} +
    verify . "$@" --fail-at-end -Dspotless.check.skip
}

# Prints the end of the logs of the first test classes that have failed below a folder.
print_failed_logs() {
    local report
    find "$1" -path '*/target/surefire-reports/*.txt' ! -name '*-output.txt' -exec grep -l 'FAILURE!' {} + | sed -n 1,10p \
        | while read -r report; do
            headline "the log of $(basename "$report" .txt)"
            tail -n 100 "${report%.txt}-output.txt" 2>/dev/null | cut -c1-500 || true
        done || true
}

# Checks each shell script, together with the files that it sources.
check_scripts() {
    need shellcheck shellcheck
    git grep -l '^#!/usr/bin/env bash' | xargs shellcheck --external-sources --check-sourced --severity=warning
}

# Installs Git if it is missing, selects JDK 25, and prints the versions of the tools. mvnw finds or downloads Maven.
prepare_tools() {
    need git git
    select_jdk
    git --version
    # sed reads all of it; head would close the pipe early, and fail the line every now and then.
    ./mvnw --batch-mode --version | sed -n 1p
    "$JAVA_HOME/bin/java" -version 2>&1 | sed -n 1p
    echo "commit $(git rev-parse HEAD 2>/dev/null || echo unknown), $(nproc) cores"
}
