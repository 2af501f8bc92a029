#!/usr/bin/env bash
# Starts the image that ci/packaging/oci-image has built with Testcontainers' KafkaContainer and
# ConfluentKafkaContainer.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/containers.sh
source ci/lib/containers.sh

work=$(mktemp -d)
docker_api=''
trap 'kill $docker_api; rm -rf "$work"' EXIT
use_podman "$work"
serve_docker_api "$work"

cp -r ci/packaging/image/testcontainers "$work/"
# Ryuk is an image of its own, which cannot be pulled here. Podman 4.3 serves version 1.41 of Docker's API.
TESTCONTAINERS_RYUK_DISABLED=true ./mvnw -q -B -f "$work/testcontainers" test -DargLine=-Xmx512m -Dimage=$IMAGE \
    -Dapi.version=1.41
summarize "$work"
