#!/usr/bin/env bash
# Runs the Maven that .mvn/wrapper/maven-wrapper.properties names, and downloads it on first use. If the download fails,
# an installed Maven is used, which Apache's own wrapper does not do. MVNW_URL names a mirror of the archive.
set -euo pipefail

property() { sed -n "s/^$1=//p" "$(dirname "$0")/.mvn/wrapper/maven-wrapper.properties"; }

sha512() {
    if command -v sha512sum >/dev/null; then sha512sum; else shasum -a 512; fi | cut -d ' ' -f 1
}

# Unpacks beside the final folder, so that a concurrent or interrupted run never sees half of it.
install_maven() {
    local work status=1
    mkdir -p "${maven_home%/*}" && work=$(mktemp -d "$maven_home.XXXXXX") || return 1
    if curl --fail --silent --location --connect-timeout 5 --max-time 300 --output "$work/archive" "${MVNW_URL:-$url}"; then
        if [[ $(sha512 <"$work/archive") != "$(property distributionSha512Sum)" ]]; then
            echo "mvnw: ${MVNW_URL:-$url} has the wrong checksum, and is not used" >&2
        elif tar -xzf "$work/archive" -C "$work"; then
            mv "$work/$name" "${maven_home%/*}/" 2>/dev/null || true
            status=0
        fi
    fi
    rm -rf "$work"
    return $status
}

url=$(property distributionUrl)
name=$(basename "$url" -bin.tar.gz)
maven_home=${MAVEN_USER_HOME:-${HOME:-/tmp}/.m2}/wrapper/dists/seedlog/$name

if [[ -x $maven_home/bin/mvn ]] || install_maven; then
    exec "$maven_home/bin/mvn" "$@"
elif command -v mvn >/dev/null; then
    exec mvn "$@"
fi
echo "mvnw: could not download ${MVNW_URL:-$url}, and no mvn is installed. Install Maven 3.10 or newer." >&2
exit 1
