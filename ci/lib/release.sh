# Functions for checks that compare this checkout with a release. Source it from the root of the checkout, after
# ci/lib/common.sh.
# shellcheck shell=bash

# Prints the first nine digits of the latest released commit.
last_release() { grep -v '^#' specs/releases/released.txt | tail -n 1 | cut -c1-9; }

# build_release COMMIT: builds that commit from the Git history, unless it is built, and prints its checkout's path
build_release() {
    local checkout=$PWD/target/releases/$1
    git cat-file -e "$1^{commit}" 2>/dev/null || fail "commit $1 is not in this clone; run git fetch --unshallow"
    if [[ ! -e $checkout.built ]]; then
        echo "building $1 in $checkout" >&2
        rm -rf "$checkout"
        git clone --quiet --shared --no-checkout . "$checkout" && git -C "$checkout" checkout --quiet --detach "$1" \
            && "$checkout/bin/seedlog" --version >&2 || fail "failed to build $1"
        touch "$checkout.built"
    fi
    echo "$checkout"
}
