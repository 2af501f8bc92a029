#!/usr/bin/env bash
# registry.sh CHECK [ARGUMENT]: checks the test cluster's schema registry.
#
#   clients            Confluent's Python and Node clients and KafkaJS's client use each format
#   examples [RUNS]    every faulty example fails, and every fixed example passes, in each of 20 runs
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
[[ ${1:-} =~ ^(clients|examples)$ ]] || fail "usage: $0 clients|examples [RUNS]"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export SEEDLOG_HOME=$PWD PYTHONPATH=$PWD/sim/python PYTEST_PLUGINS=seedlog.plugin
export SEEDLOG_PAGE_DIR=$work PYTHONDONTWRITEBYTECODE=1 PYTEST_ADDOPTS='-q -p no:cacheprovider --tb=short'
export npm_config_audit=false npm_config_fund=false npm_config_loglevel=error
use_conda registry-clients "python-confluent-kafka=$CONDA_CONFLUENT_KAFKA" pytest attrs authlib cachetools fastavro \
    googleapis-common-protos httpx jsonschema orjson protobuf

# install FOLDER: copies a Node project, and installs its dependencies
install() {
    cp -r "$1"/. "$work/"
    (cd "$work" && npm install --ignore-scripts "$SEEDLOG_HOME/sim/node")
}

clients() {
    pytest ci/clients/registry
    install ci/clients/registry
    env -C "$work" node --test clients.test.js
}

examples() {
    local run pattern
    install sim/examples/schemas
    for ((run = 1; run <= ${1:-20}; run++)); do
        pytest sim/examples/schemas &>"$work/out" || true
        env -C "$work" node --test-reporter=tap evolution.test.js &>>"$work/out" || true
        for pattern in '^1 failed, 1 passed' '^FAILED.*faulty' 'item-0 .* have no output' 'injected HTTP 503' \
            '^not ok.*faulty' '^ok.*fixed' 'no matching field'; do
            grep -qE -- "$pattern" "$work/out" || fail "'$pattern' is missing in: $(cat "$work/out")"
        done
        echo "ok: run $run"
    done
}

"$@"
echo "ok: $1"
