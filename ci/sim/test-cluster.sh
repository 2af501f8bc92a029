#!/usr/bin/env bash
# test-cluster.sh CHECK [ARGUMENT...]: checks `seedlog test-cluster` from Python, Node and Go.
#
#   quick              the Python example of specs/guides/test-any-language.md, from the checkout
#   packages           installs each built package into a clean environment, and runs the package's tests
#   from-git           installs the packages from the last commit's Git URL: pip succeeds, and npm explains its failure
#   examples [RUNS]    every faulty example fails, and every fixed example passes, in each of 20 runs
#   clients [SEEDS]    each client connects to secured clusters, and runs through random faults with 2 seeds
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

root=$PWD
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset KAFKA_HEAP_OPTS
export SEEDLOG_PAGE_DIR=$work PYTHONDONTWRITEBYTECODE=1 PYTEST_ADDOPTS='-q -p no:cacheprovider --tb=short'
export npm_config_audit=false npm_config_fund=false npm_config_loglevel=error

use_checkout() {
    export SEEDLOG_HOME=$root PYTHONPATH=$root/sim/python PYTEST_PLUGINS=seedlog.plugin PATH=$root/bin:$PATH
}

use_conda_python() {
    use_conda pytest "python-confluent-kafka=$CONDA_CONFLUENT_KAFKA" pytest pytest-xdist pip pytest-asyncio anyio trio
}

# conda-forge only has aiokafka for Python 3.10, so it needs its own environment. Use its programs by their paths.
clients_bin=$root/target/python-clients/bin
install_python_clients() {
    (use_conda python-clients aiokafka=0.10.0 kafka-python=2.3.0 python-confluent-kafka pytest pytest-asyncio)
}

build_examples() {
    cp -r sim/examples/node "$work/"
    (cd "$work/node" && npm install --ignore-scripts "$root/sim/node")
    need_package golang-go
    need_package golang-github-shopify-sarama-dev
    export GO111MODULE=off GOPATH=/usr/share/gocode GOCACHE=$root/target/go-cache CGO_CFLAGS=-w
    (cd sim/examples/go && go build -o "$work/shipping" && go test -c -o "$work/shipping.test")
}

# expect PATTERN... -- COMMAND...: the command must fail, with a line for each pattern
expect() {
    local patterns=() pattern
    while [[ $1 != -- ]]; do patterns+=("$1") && shift; done
    ! "${@:2}" &>"$work/out" || fail "no bug was found: $(cat "$work/out")"
    for pattern in "${patterns[@]}"; do
        grep -qE -- "$pattern" "$work/out" || fail "'$pattern' is missing in: $(cat "$work/out")"
    done
}

quick() {
    need_package python3-pytest
    need_package python3-confluent-kafka
    use_checkout
    expect '^1 failed, 1 passed, 6 deselected in' '^FAILED.*faulty' 'order-8 .* has 2 outputs' 'shipping +killed' \
        -- /usr/bin/python3 -m pytest sim/examples/python -k shipped
}

examples() {
    local run
    build_examples
    use_conda_python
    install_python_clients
    use_checkout
    for ((run = 1; run <= ${1:-20}; run++)); do
        "$clients_bin/pytest" sim/examples/python-basics
        env -C "$work/node" node --test-reporter=dot round-trip.test.js
        expect '^4 failed, 4 passed in' '^FAILED.*'{once,receipt,rebalance,id}'.faulty' 'order-8 .* has 2 outputs' \
            'payment-3 .* has no output' '^E .*REBALANCE_IN_PROGRESS' 'assert first.key == second.key' \
            -- pytest sim/examples/python
        expect '^not ok.*faulty' '^ok.*fixed' 'order-1 .* has 2 outputs' \
            -- env -C "$work/node" node --test-reporter=tap shipping.test.js
        expect 'FAIL.*faulty' 'PASS.*fixed' 'order-1 .* has no output' -- "$work/shipping.test" -test.v
        echo "ok: run $run"
    done
}

# The npm package would download a binary from outside npm, so build its binding against conda-forge's librdkafka.
build_confluent_node() {
    local prefix=$root/target/pytest node_home
    node_home=$(dirname "$(readlink -f "$(command -v node)")")/..
    need_package g++
    need_package make
    (
        cd "$work/node"
        npm install --ignore-scripts @confluentinc/kafka-javascript@1.9.0
        cd node_modules/@confluentinc/kafka-javascript
        BUILD_LIBRDKAFKA=0 CXXFLAGS="-O0 -I$prefix/include/librdkafka" LDFLAGS="-L$prefix/lib -Wl,-rpath,$prefix/lib" \
            npm_config_nodedir=$node_home npm run install -- --build-from-source &>"$work/out"
    ) || fail "failed to build Confluent's Node client: $(cat "$work/out")"
}

clients() {
    need_package python3-confluent-kafka
    build_examples
    use_conda_python
    install_python_clients
    build_confluent_node
    use_checkout
    export NODE_PATH=$work/node/node_modules
    "$clients_bin/pytest" ci/clients/faults/test_secured_clients.py
    EXAMPLES=$work CLIENTS_PYTHON=$clients_bin/python SEEDS=${1:-2} pytest ci/clients/faults/test_clients.py "${@:2}"
}

# count_cached COMMAND...: prints whether a command's cluster loads its own classes from a class cache, as 1 or 0
count_cached() {
    rm -f "$work"/classes.log*
    SEEDLOG_OPTS=-Xlog:class+load:file=$work/classes.log "$@" >&2
    grep -c 'testcluster.ControlServer source: shared' "$work/classes.log" || true
}

# check_cache BUNDLE BUILD_COMMAND START_COMMAND...
check_cache() {
    local cache path
    [[ ! -e $1/lib/.classes ]] || fail "the tests have built a class cache"
    $2 build-cache
    [[ $(count_cached "${@:3}") == 1 ]] || fail "the class cache is not loaded"
    cache=$(echo "$1"/lib/.classes/*)
    for path in "$cache" "${cache%/*}"; do
        chmod g+w "$path"
        [[ $(count_cached "${@:3}") == 0 ]] || fail "the class cache is loaded although others can write $path"
        chmod g-w "$path"
    done
}

# link_programs_except PATTERN...: fills $work/bin, for a PATH with all other programs
link_programs_except() {
    local pattern
    mkdir "$work/bin"
    ln -s /usr/bin/* "$work/bin/"
    ln -sf "$(command -v node)" "$work/bin/"
    for pattern in "$@"; do find "$work/bin" -name "$pattern" -delete; done
}

# The installations have no package index, and run outside the checkout.
from_git() {
    local url=git+file://$root source
    use_conda_python
    link_programs_except 'java*'
    python -m venv --system-site-packages "$work/project"
    cp -r sim/examples/python-basics "$work/project/"
    cd "$work/project"
    expect 'install a JDK 25' \
        -- env -u JAVA_HOME PATH="$work/bin" bin/pip install --no-index "$url#subdirectory=sim/python"
    bin/pip install --verbose --no-index "$url#subdirectory=sim/python" 2>&1 | tee "$work/pip.log"
    grep -qE '\[[0-9]+/[0-9]+\] ' "$work/pip.log" || fail "pip has not shown the build's progress"
    bin/python -m pytest python-basics/test_round_trip.py
    echo '{}' >package.json
    for source in "$url" "$url#::path:sim/node" "$root/sim/node"; do
        expect 'ci/packaging/test-packages node' -- npm install --offline "$source"
    done
}

packages() {
    local kind path runners
    use_conda_python
    ci/packaging/test-packages
    link_programs_except 'java*' bash
    for kind in portable linux-x64; do
        [[ $kind == portable ]] && path=$PATH || path=$work/bin
        # One package gets the latest tools, and the other gets the oldest supported tools.
        [[ $kind == portable ]] && runners=(typescript@7 jest@30 vitest@5) || runners=(typescript@5 jest@29 vitest@3)
        python -m venv --system-site-packages "$work/$kind"
        cp -r sim/python/tests sim/node/test "$work/$kind/"
        (
            cd "$work/$kind"
            bin/pip install --quiet --no-index "$root/target/packages/$kind"/*.whl
            npm install --prefix . "$root/target/packages/$kind"/*.tgz "${runners[@]}" @types/node@26 kafkajs@2.2.4
            npx tsc --strict --noEmit --module nodenext test/types.mts
            env -u JAVA_HOME PATH="$path" bin/python -m pytest -n 2 tests
            env -u JAVA_HOME PATH="$path" node --test-reporter=spec --test test/*.test.js
            check_cache lib/python3.*/site-packages/seedlog/bundle 'bin/python -m seedlog' \
                bin/python -c 'import seedlog; seedlog.Cluster().close()'
            check_cache node_modules/seedlog-test/bundle 'npx seedlog-test' \
                node -e 'require("seedlog-test").startCluster().then((kafka) => kafka.close())'
        )
    done
    ls "$work"/linux-x64/{lib/python*/site-packages/seedlog,node_modules/seedlog-test}/bundle/java/legal/java.xml/LICENSE
    # No Java.
    cd "$work/portable"
    expect 'install a JDK 25' -- env -u JAVA_HOME PATH="$work/bin" bin/python -c 'import seedlog; seedlog.Cluster()'
    expect 'install a JDK 25' -- env -u JAVA_HOME PATH="$work/bin" node -e 'require("seedlog-test").startCluster()'
}

[[ ${1:-} =~ ^(quick|packages|from-git|examples|clients)$ ]] \
    || fail "usage: $0 quick|packages|from-git|examples [RUNS]|clients [SEEDS]"
"${1/-/_}" "${@:2}"
echo "ok: $1"
