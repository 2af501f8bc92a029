# The parts of bin/seedlog that only a source checkout needs. Releases do not contain this file.
# The launcher defines `home`, `s3_path`, `adapter_path` and `die`.
# shellcheck shell=bash

# shellcheck source=bin/lib/maven.sh
source "$home/bin/lib/maven.sh"

is_built() {
    [[ -f $1 && -d $home/net-real/cli/target/lib && -d $home/sim/cli/target/lib && -d $s3_path ]] || return 1
    [[ -z $(find "$home"/{.,core,core/*,histories,net-real{,/*,/cli/*},net-sim,sim,sim/{cli,registry}}/{pom.xml,src/main} \
        -newer "$1" -print -quit 2>/dev/null) ]]
}

# Builds a checkout if a source is newer than the last build. One build runs at a time. Sets `has_built`.
build_if_needed() {
    local stamp=$home/sim/cli/target/.built
    is_built "$stamp" && return
    require_jdk || exit
    mkdir -p "$home/sim/cli/target" || die $USAGE "the checkout needs a build, but $home is not writable"
    {
        if command -v flock >/dev/null; then flock 9; fi
        is_built "$stamp" && return
        echo "seedlog: building (once, and after each change)"
        rm -rf "$home/net-real/cli/target/lib" "$home/sim/cli/target/lib" "$s3_path" "$adapter_path" "$stamp"
        touch "$stamp.started"
        (cd "$home" && run_maven -Plauncher,-lint package -pl sim/cli,net-real/s3,net-real/plugins -am) \
            9>&- || die $FAILURE "the build failed"
        mv "$stamp.started" "$stamp"
        has_built=true
    } >&2 9>"$home/sim/cli/target/.building"
}

# search_in_clone ARGUMENT...: runs `sim --search FOLDER` in a clone of the current commit, so that edits and rebuilds
# do not affect the search, and its failures can be reproduced later.
search_in_clone() {
    local folder='' previous='' argument commit clone
    for argument in "$@"; do
        [[ $previous != --search || $argument == -* ]] || folder=$argument
        [[ $argument != --search=* ]] || folder=${argument#*=}
        previous=$argument
    done
    [[ -n $folder ]] || return 0
    [[ -e $home/.git ]] || return 0
    commit=$(git -C "$home" rev-parse HEAD) || die $FAILURE "failed to determine the current commit"
    clone=$folder/${commit:0:12}/checkout
    [[ ! $clone -ef $home ]] || return 0
    git -C "$home" diff --quiet HEAD || echo "seedlog: the search ignores your uncommitted changes" >&2
    if [[ ! -d $clone ]]; then
        { git clone -q --no-checkout "$home" "$clone.$$" && git -C "$clone.$$" checkout -q --detach "$commit" \
            && mv "$clone.$$" "$clone"; } || die $FAILURE "failed to clone commit $commit into $clone"
    fi
    exec "$clone/bin/seedlog" "$@"
}
