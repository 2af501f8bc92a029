#!/usr/bin/env bash
# Checks that the release is reproducible, and runs from any directory. It is built here and in a copy of the sources,
# with the same bytes, and a read-only copy of it works. If a user lacks the permissions for a directory, the error
# names it. The archive has no dead links, and the installation and upgrade guides work with it.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

work=$(mktemp -d)
trap 'chmod -R u+w "$work"; rm -rf "$work"' EXIT

# A missing JDK fails each build before it starts.
for build in ci/packaging/{dist,release,test-packages} bin/install-test-kit; do
    ! JAVA_HOME=$work $build &>"$work/out" || fail "$build has succeeded without a JDK"
    [[ $(<"$work/out") == "seedlog: $work/bin/java cannot be run;"*"JAVA_HOME to one" ]] \
        || fail "$build without a JDK says: $(cat "$work/out")"
done

ci/packaging/dist 2>&1 >"$work/here" | tee "$work/progress"
grep -qE '^  \[[0-9]+/[0-9]+\] ' "$work/progress" || fail "the build has printed no progress"
copy_sources "$work/elsewhere"
"$work/elsewhere/ci/packaging/dist" >"$work/there"
diff "$work/here" "$work/there" || fail "the same sources gave two different releases"
echo "reproducible: $(cat "$work/here")"

mkdir "$work/unpacked"
tar -xzf target/dist/seedlog-*.tar.gz -C "$work/unpacked"
seedlog=$(echo "$work"/unpacked/seedlog-*/bin/seedlog)
for file in CHANGELOG.md SECURITY.md; do
    [[ -s ${seedlog%/bin/seedlog}/$file ]] || fail "the release has no $file"
done
[[ $(stat -c %a "${seedlog%/bin/seedlog}/conf/server.properties") == 600 ]] || fail "the configuration is not private"
ci/packaging/check-archive-links.py "${seedlog%/bin/seedlog}"
ci/packaging/check-install.sh target/dist
chmod -R a-w "$work/unpacked"
export HOME=$work
unset XDG_CACHE_HOME
"$seedlog" --version | grep -q 'commit' || fail "--version of the release says nothing of a commit"
"$seedlog" start --help | grep -q -- '--override' || fail "start --help of the release"
"$seedlog" --help | grep -q start || fail "--help of the release"
[[ -s ${seedlog%/bin/seedlog}/monitoring/grafana-dashboard.json ]] || fail "the release has no dashboard"
[[ -s ${seedlog%/bin/seedlog}/specs/guides/monitor.md ]] || fail "the release has no alert runbook"
[[ -s ${seedlog%/bin/seedlog}/charts/seedlog/Chart.yaml ]] || fail "the release has no Helm chart"
compgen -G "${seedlog%/bin/seedlog}/lib/s3/seedlog-s3-*.jar" >/dev/null || fail "the release has no S3 client"
echo "the unpacked release says: $("$seedlog" --version)"

# Root ignores permissions, so the following checks run as another user.
other=()
if [[ $(id -u) == 0 ]]; then
    other=(setpriv --reuid=65534 --regid=65534 --clear-groups)
fi
chmod 755 "$work"
export SEEDLOG_CDS=off

contents() { if [[ -e $1 ]]; then find "$1" -printf '%p %s %m\n' | sort; fi; }

# rejected STATUS DIRECTORY TEXT...: expects one error line that contains all the texts, and an unchanged directory
rejected() {
    local status=$1 directory=$2 got=0 before text
    shift 2
    before=$(contents "$directory")
    "${other[@]}" "$seedlog" start --dir "$directory" \
        --override listeners=PLAINTEXT://localhost:0,CONTROLLER://localhost:0 >"$work/out" 2>"$work/err" || got=$?
    [[ $got == "$status" ]] || fail "status $got, not $status: $(cat "$work/err")"
    for text in "$@"; do
        grep '^seedlog start: ' "$work/err" | grep -qF -- "$text" || fail "'$text' is not in: $(cat "$work/err")"
    done
    [[ $before == "$(contents "$directory")" ]] || fail "$directory was changed"
    echo "ok: $(grep '^seedlog start: ' "$work/err")"
}

SEEDLOG_LOG_LEVEL=warn "$seedlog" start --dir "$work/used" --stop-when-ready \
    --override listeners=PLAINTEXT://localhost:0,CONTROLLER://localhost:0 >/dev/null
mkdir "$work/read-only"
chmod 555 "$work/read-only"
# A data directory that may not be written.
rejected 2 "$work/read-only" "$work/read-only" "cannot be written by this user"
# A data directory that may not be created.
rejected 2 "$work/read-only/new" "$work/read-only/new" "cannot be created" AccessDenied
# A data directory whose files belong to another user.
chmod 777 "$work/used"
find "$work/used" -type f -exec chmod 400 {} +
if [[ ${#other[@]} != 0 ]]; then
    rejected 5 "$work/used" "$work/used/" ACCESS_DENIED
fi
