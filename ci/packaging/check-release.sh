#!/usr/bin/env bash
# Builds a complete release of the last commit, and checks its checksums, version, SBOM and signatures. A separate project
# then uses the Maven artifacts with an empty local repository. A second build must produce identical jars and archives.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh

release=$PWD/target/release
work=$(mktemp -d)
export GNUPGHOME=$work/keys GPG_PASSPHRASE=test SEEDLOG_PROJECT_URL=https://example.com/seedlog
trap 'gpgconf --kill all || true; rm -rf "$work"' EXIT
need gpg gnupg

reproducible_checksums() { grep -E '\.(jar|pom)$|[0-9]\.tar\.gz$' "$release/SHA256SUMS"; }

ci/packaging/release --all
(cd "$release" && sha256sum --check --quiet SHA256SUMS)
version=$(basename "$release"/seedlog-*.cdx.json .cdx.json)
version=${version#seedlog-}
tar -xzf "$release/seedlog-$version.tar.gz" -C "$work"
said=$(SEEDLOG_CDS=off "$work/seedlog-$version/bin/seedlog" --version)
[[ $said == "seedlog $version (commit $(git rev-parse HEAD))" ]] || fail "the release says: $said"
! grep -rl --include='*.pom' SNAPSHOT "$release/repository" || fail "these poms name a snapshot"

for folder in "$release"/repository/dev/seedlog/seedlog-*/; do
    artifact=$(basename "$folder")
    [[ $artifact != seedlog-@(bom|dependencies) ]] || continue
    grep -q ">$artifact<" ci/packaging/artifacts/bom/pom.xml || fail "the BOM lacks $artifact"
    for ending in .jar -sources.jar -javadoc.jar; do
        [[ -s $folder/$version/$artifact-$version$ending ]] || fail "there is no $artifact-$version$ending"
    done
done

for artifact in $(grep -o 'seedlog-[a-z0-9-]*' ci/packaging/artifacts/bom/pom.xml); do
    [[ -d $release/repository/dev/seedlog/$artifact ]] || fail "the release lacks $artifact"
done

for part in image.tar:index.json chart.tgz:seedlog/Chart.yaml site.tar.gz:./index.html; do
    tar -tf "$release/seedlog-$version-${part%:*}" "${part#*:}" >/dev/null || fail "${part%:*} is incomplete"
done

for package in "$release/seedlog-test-$version"{,-linux-x64}.tgz; do
    tar -tf "$package" "package/bundle/lib/seedlog-core-$version.jar" >/dev/null || fail "$package is incomplete"
done
for platform in any manylinux_2_17_x86_64; do
    [[ -s $release/python/pytest_seedlog-$version-py3-none-$platform.whl ]] || fail "the $platform wheel is missing"
done

while read -r checksum jar; do
    grep -q "$checksum" "$release/seedlog-$version.cdx.json" || fail "the SBOM is missing ${jar##*/}"
done < <(find "$work/seedlog-$version/lib" -name '*.jar' -exec sha256sum {} +)

mkdir -m 700 "$GNUPGHOME"
gpg --quiet --batch --passphrase "$GPG_PASSPHRASE" --quick-generate-key 'Release check' ed25519
ci/packaging/sign
gpg --verify "$release/SHA256SUMS.asc" "$release/SHA256SUMS"
jar --list --file "$release/maven-bundle.zip" | grep "seedlog-test-$version.jar.asc" || fail "the bundle is not signed"

cp -r ci/packaging/artifacts/example "$work/"
./mvnw -q -B -f "$work/example" test -DargLine=-Xmx512m \
    "-Dmaven.repo.local=$work/repository" "-Dseedlog.version=$version" \
    "-Dseedlog.repository=file://$release/repository" -Dmaven.test.redirectTestOutputToFile
summarize "$work/example"

reproducible_checksums >"$work/first"
TZ=Pacific/Auckland ci/packaging/release
reproducible_checksums | diff "$work/first" - || fail "two builds of the same commit differ"
echo "two builds produced $(wc -l <"$work/first") identical files"
