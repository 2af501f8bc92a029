#!/usr/bin/env bash
# Checks the test cluster's schema registry with Confluent's Python and Node clients, and with KafkaJS's client.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
export SEEDLOG_HOME=$PWD PYTHONPATH=$PWD/sim/python PYTEST_PLUGINS=seedlog.plugin PYTHONDONTWRITEBYTECODE=1
export npm_config_audit=false npm_config_fund=false npm_config_loglevel=error

use_conda registry-clients "python-confluent-kafka=$CONDA_CONFLUENT_KAFKA" pytest attrs authlib cachetools fastavro \
    googleapis-common-protos httpx jsonschema orjson protobuf
pytest -q -p no:cacheprovider --tb=short ci/clients/registry

cp ci/clients/registry/{package.json,clients.test.js} "$work/"
(cd "$work" && npm install --ignore-scripts "$SEEDLOG_HOME/sim/node" && node --test clients.test.js)
echo "ok: schema registry clients"
