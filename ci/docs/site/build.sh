#!/usr/bin/env bash
# Builds the documentation site from the repository's Markdown into target/site/html. A broken link fails the build.
# It needs JDK 25 and Node.js 26, or newer versions.
#
#   ci/docs/site/build.sh           builds the site
#   ci/docs/site/build.sh --serve   also serves it on http://localhost:4173
#
#   SITE_BASE         the URL path at which the site is published (default: /)
#   SITE_SOURCE_URL   the URL prefix for links to source files; by default, the site includes copies of those files
set -euo pipefail
cd "$(dirname "$0")/../../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
[[ $# == 0 || $* == --serve ]] || fail "usage: ci/docs/site/build.sh [--serve]"
require_nodejs

work=target/site
rm -rf $work/{pages,html}
mkdir -p $work/pages/public
cp ci/docs/site/{package.json,package-lock.json,*.mjs} $work
cp -r ci/docs/site/vitepress $work/pages/.vitepress
npm ci --prefix $work --no-audit --no-fund --loglevel=error

bin/seedlog replay specs/tour/failover.edn --timeline $work/pages/public/failover-timeline.html >/dev/null
./mvnw -q -B -P-lint -DskipTests package dependency:build-classpath -Dmdep.outputFile=target/site.classpath \
    -pl sim/testkit -am
"${JAVA_HOME:+$JAVA_HOME/bin/}javadoc" -quiet -Xdoclint:reference -encoding UTF-8 -notimestamp \
    -windowtitle 'Seedlog test kit' -classpath "$(<sim/testkit/target/site.classpath)" \
    -sourcepath sim/testkit/src/main/java -d $work/pages/public/javadoc dev.seedlog.testkit

node $work/stage.mjs $work/pages
$work/node_modules/.bin/vitepress build $work/pages
node $work/check-links.mjs $work/html
echo "the site is in $work/html"
[[ $# == 0 ]] || exec $work/node_modules/.bin/vitepress preview $work/pages
