#!/usr/bin/env bash
# Records a released commit in specs/releases: its name, its golden files, and data that it has stored.
#
#   ci/build/add-release.sh COMMIT
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/release.sh
source ci/lib/release.sh

commit=$(git rev-parse --verify "${1:?the released commit}^{commit}")
release=${commit:0:9}
folder=specs/releases/$release
[[ ! -e $folder ]] || fail "$folder exists, and a release's data never changes"
# StoredData.ORIGINAL_ROOT
data=/tmp/seedlog-stored-data
[[ ! -e $data ]] || fail "$data exists; remove it if no other run of this script is using it"
checkout=$(build_release "$release")
trap 'rm -rf "$data"' EXIT

echo "letting $release write its data"
export SEEDLOG_OPTS=-XX:TieredStopAtLevel=1
./mvnw -q -B -pl specs/integration-tests -am test -Dtest=StoredDataWriter -Dsurefire.failIfNoSpecifiedTests=false \
    "-Dseedlog.release=$release" "-Dseedlog.release.launcher=$checkout/bin/seedlog"
grep -qx "$commit" specs/releases/released.txt || echo "$commit" >>specs/releases/released.txt
if [[ $release == "$(last_release)" ]]; then
    rm -f specs/releases/*/golden.zip
    git archive --output "$folder/golden.zip" "$commit" core/src/test/golden core/wire/src/test/golden
fi
echo "commit specs/releases"
