#!/usr/bin/env bash
# Checks, on Linux, that the scripts that users run need only what macOS has. Neither Debian nor conda-forge has bash 3.2
# or the BSD tools, so this combines a search for newer constructs with runs that use stand-ins.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

SCRIPTS=(mvnw bin/{seedlog,plant,install-test-kit,lib/maven.sh} ci/lib/{sim-tests,testkit}.sh ci/sim/examples.sh
    net-real/cli/src/main/resources/dev/seedlog/cli/help/completion.bash)
BASH_4='\b(mapfile|readarray|coproc|globstar|lastpipe|inherit_errexit|BASHPID|EPOCH[A-Z]+|wait -n)\b|&>>|\|&|;&'
BASH_4+='|(declare|local) -[a-z]*[Agnlu]|\$\{\w+(\[.\])?([,^]|@[A-Za-z])|\[-[0-9]+\]|\[\[ (! )?-v |[^$]\{\w+\}[<>]'
GNU='\b(sed -[a-z]*[irsz]|grep -[a-z]*P|date -d|find .*-printf|head -n -|nproc|realpath|tac|shuf|setsid)\b'
GNU+='|\b(cp|mv|rm|ln|mkdir|mktemp|touch|sed|cut) --[a-z]'
! grep -nE "$BASH_4|$GNU" "${SCRIPTS[@]}" || fail "these lines need bash 4 or GNU tools"

work=$(mktemp -d) root=$PWD
trap 'rm -rf "$work"' EXIT
release="$work/my release"
mkdir -p "$work/tools" "$release"/{bin/lib,lib}
# The PATH has only commands that macOS also has; in particular, no timeout, flock or sha512sum.
for tool in bash sh env cat chmod cksum cut basename dirname expr find grep ls mkdir mktemp mv rm sed touch tr uname \
    which curl tar gzip shasum git mvn; do
    if path=$(command -v $tool); then ln -s "$path" "$work/tools"; fi
done
cat >"$work/tools/stat" <<END
#!/bin/sh
[ "\$1 \$2" = '-f %N %z %m' ] && shift 2 && exec $(command -v stat) -c '%n %s %Y' "\$@"
END
cat >"$work/tools/readlink" <<END
#!/bin/sh
[ \$# = 1 ] && exec $(command -v readlink) "\$1"
END
chmod +x "$work"/tools/{stat,readlink}
as_macos() { PATH=$work/tools BASH_COMPAT=32 "$@"; }

select_jdk
as_macos bin/seedlog >/dev/null
as_macos bin/seedlog sim --seeds 3..3 --jobs 1
(cd "$work" && as_macos "$root/bin/plant" TORN_BATCH_KEPT "$root/specs/tour/log.edn" >/dev/null)

cp bin/seedlog "$release/bin"
cp bin/lib/*.options "$release/bin/lib"
cp net-real/cli/target/{lib/,}*.jar "$release/lib"
rm -f "$release"/lib/*-{tests,sources,javadoc}.jar
ln -s 'my release/bin/seedlog' "$work/link"
ln -s "$JAVA_HOME/bin/java" "$work/tools"
unset JAVA_HOME

loads_cache() {
    [[ $(SEEDLOG_OPTS=-XX:+PrintCommandLineFlags as_macos "$work/link" --version) == *.jsa* ]]
}

# The JVM would run the classes of a stale cache, so this checks that the launcher omits the cache.
for SEEDLOG_CDS in on "$release/named.jsa"; do
    export SEEDLOG_CDS
    rm -rf "$release/lib/.classes"
    ! loads_cache || fail "SEEDLOG_CDS=$SEEDLOG_CDS: a release built a cache on first use"
    as_macos "$work/link" build-cache
    loads_cache || fail "SEEDLOG_CDS=$SEEDLOG_CDS: the cache is not loaded"
    cache=$(find "$release" -name '*.jsa')
    for path in "$cache" "${cache%/*}"; do
        chmod g+w "$path"
        ! loads_cache || fail "SEEDLOG_CDS=$SEEDLOG_CDS: the cache is loaded although others can write $path"
        chmod g-w "$path"
    done
    touch "$release"/lib/seedlog-cli-*.jar
    ! loads_cache || fail "SEEDLOG_CDS=$SEEDLOG_CDS: a stale cache is loaded"
done
echo "ok: the scripts work with the stand-ins"
