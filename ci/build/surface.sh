#!/usr/bin/env bash
# Compares the documented surface with the last release: settings, metrics, commands, --json fields, Helm values, and
# the Java, Python and Node APIs. A removal or change fails, unless an upgrade step in CHANGELOG.md names it.
#
# The comparison does not see changes in behavior, such as a stricter guard in the chart, or Python's type annotations.
set -euo pipefail
shopt -s extglob
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/release.sh
source ci/lib/release.sh

typedoc_version=0.28.20
work=$PWD/target/surface
tools=$PWD/target/surface-tools

install_tools() {
    use_conda surface-tools python griffe pyyaml
    ./mvnw -q -B -ntp -f ci/build/surface/pom.xml dependency:build-classpath "-Dmdep.outputFile=$tools/japicmp"
    npm install --silent --prefix "$tools/typedoc" "typedoc@$typedoc_version" @types/node@26
}

# describe CHECKOUT FOLDER: collects the parts of a checkout's surface that are in no reference page
describe() {
    echo "describing $1"
    mkdir -p "$2"
    "$1/bin/seedlog" --version
    (cd "$1" && ./mvnw -q -B -ntp -Plauncher,-lint package -pl sim/testkit -am)
    cp "$1"/sim/testkit/target/seedlog-test-!(*-sources|*-javadoc|*-tests).jar "$2/testkit.jar"
    cat >"$2/tsconfig.json" <<EOF
{
  "files": ["$1/sim/node/index.d.ts", "$1/sim/node/vitest.d.mts"],
  "compilerOptions": {"strict": true, "types": ["node"], "typeRoots": ["$tools/typedoc/node_modules/@types"]}
}
EOF
    "$tools/typedoc/node_modules/.bin/typedoc" --tsconfig "$2/tsconfig.json" --json "$2/typedoc.json" \
        --skipErrorChecking --disableSources --logLevel Error "$1"/sim/node/{index.d.ts,vitest.d.mts}
    ci/build/surface/run-commands.sh "$1" "$2"
}

select_jdk
require_nodejs
release=$(last_release)
released=$(build_release "$release")
install_tools
rm -rf "$work"
describe "$released" "$work/old"
describe "$PWD" "$work/new"
"$JAVA_HOME/bin/java" -cp "$(<"$tools/japicmp")" japicmp.JApiCmp --ignore-missing-classes \
    --old "$work/old/testkit.jar" --new "$work/new/testkit.jar" --xml-file "$work/japicmp.xml" >"$work/japicmp.log"
python -B ci/build/surface/compare.py "$release" "$released" "$work"
