#!/usr/bin/env bash
# Runs the contract tests of the object store against SeaweedFS, which it installs from conda-forge with micromamba.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/lib/seaweedfs.sh
source ci/lib/seaweedfs.sh

work=$(mktemp -d)
trap 'seaweedfs_kill "$work"; rm -rf "$work"' EXIT

need curl curl
seaweedfs_start "$work"
export AWS_ACCESS_KEY_ID=$SEAWEEDFS_KEY_ID AWS_SECRET_ACCESS_KEY=$SEAWEEDFS_SECRET
rm -rf net-real/s3/target/surefire-reports
./mvnw -q -B -ntp test -pl net-real/s3 -am -Dtest=SeaweedFsTest -Dsurefire.failIfNoSpecifiedTests=false
summarize net-real/s3
grep -q '<testsuite .* skipped="0"' net-real/s3/target/surefire-reports/TEST-*.xml || fail "the tests were skipped"
