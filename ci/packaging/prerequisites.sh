# Checks that the packaging scripts run before they build anything. Source it from the root of the checkout.
# shellcheck shell=bash

# shellcheck source=bin/lib/maven.sh
source bin/lib/maven.sh

require_archive_tools() {
    require_jdk || return
    [[ $(tar --version 2>&1) == *'GNU tar'* ]] && hash gzip sha256sum 2>/dev/null && return
    echo "seedlog: the archive needs GNU tar, gzip and sha256sum; build it on Linux, or in a Linux container" >&2
    return 2
}

require_python() {
    "${PYTHON:-python3}" -c 'import sys; sys.exit(sys.version_info < (3, 9))' 2>/dev/null && return
    echo "seedlog: the wheels need Python 3.9 or newer; install it as python3, or set PYTHON to the interpreter" >&2
    return 2
}
