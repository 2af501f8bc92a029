#!/usr/bin/env bash
# s3.sh [SERVER]...: runs the object store contract tests against SeaweedFS, MinIO, and MinIO over TLS, or against the
# named servers (see ci/lib/s3.sh). It installs the servers from conda-forge with micromamba.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/lib/s3.sh
source ci/lib/s3.sh

work=$(mktemp -d)
trap 's3_kill "$work/store"; rm -rf "$work"' EXIT

need curl curl
need openssl openssl
export AWS_ACCESS_KEY_ID=$TEST_S3_KEY_ID AWS_SECRET_ACCESS_KEY=$TEST_S3_SECRET
(($# > 0)) || set -- seaweedfs minio minio-tls
# The TLS run comes last, because Maven cannot download dependencies with the test's trust store.
for TEST_S3_SERVER in "$@"; do
    headline "$TEST_S3_SERVER"
    S3_TRUST_OPTIONS=()
    s3_start "$work/store"
    rm -rf net-real/s3/target/surefire-reports
    ./mvnw -q -B -ntp test -pl net-real/s3 -am -Dtest=S3ServerTest -Dsurefire.failIfNoSpecifiedTests=false \
        "${S3_TRUST_OPTIONS[@]}"
    summarize net-real/s3
    grep -q '<testsuite .* skipped="0"' net-real/s3/target/surefire-reports/TEST-*.xml || fail "the tests were skipped"
    s3_kill "$work/store"
    rm -rf "$work/store"
done
