#!/usr/bin/env bash
# Makes a release of the last commit, and checks its checksums, its version and its artifacts. A project of its own then
# uses them from the release's folder, with an empty local repository.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

release=$PWD/target/release
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

ci/packaging/release
(cd "$release" && sha256sum --check --quiet SHA256SUMS)
version=$(basename "$release"/seedlog-*.tar.gz .tar.gz)
version=${version#seedlog-}
tar -xzf "$release/seedlog-$version.tar.gz" -C "$work"
said=$(SEEDLOG_CDS=off "$work/seedlog-$version/bin/seedlog" --version)
[[ $said == "seedlog $version (commit $(git rev-parse HEAD))" ]] || fail "the release says: $said"
! grep -rl --include='*.pom' SNAPSHOT "$release/repository" || fail "these poms name a snapshot"

for folder in "$release"/repository/dev/seedlog/seedlog-*/; do
    artifact=$(basename "$folder")
    [[ $artifact != seedlog-bom ]] || continue
    grep -q ">$artifact<" ci/packaging/artifacts/bom/pom.xml || fail "the BOM lacks $artifact"
    for ending in .jar -sources.jar -javadoc.jar; do
        [[ -s $folder/$version/$artifact-$version$ending ]] || fail "there is no $artifact-$version$ending"
    done
done

for artifact in $(grep -o 'seedlog-[a-z0-9-]*' ci/packaging/artifacts/bom/pom.xml); do
    [[ -d $release/repository/dev/seedlog/$artifact ]] || fail "the release lacks $artifact"
done

cp -r ci/packaging/artifacts/example "$work/"
./mvnw -q -B -f "$work/example" test -DargLine=-Xmx512m \
    "-Dmaven.repo.local=$work/repository" "-Dseedlog.version=$version" \
    "-Dseedlog.repository=file://$release/repository" -Dmaven.test.redirectTestOutputToFile
summarize "$work/example"
