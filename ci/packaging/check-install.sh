#!/usr/bin/env bash
# check-install.sh FOLDER: runs the `bash` blocks of the installation and upgrade guides with the archive in that folder.
# The commands run as root in private namespaces, in which all changes to the system's directories are temporary.
# ci/packaging/systemctl-stand-in replaces systemd.
set -euo pipefail
archives=$(realpath "$1")
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh

CONFIG=/etc/seedlog/server.properties UNIT=/etc/systemd/system/seedlog.service

if [[ ${2:-} != --isolated || $$ != 1 ]]; then
    [[ ! -e /opt/seedlog && ! -e /var/lib/seedlog && ! -e $CONFIG ]] && ! id seedlog &>/dev/null \
        || fail "this check needs a host on which Seedlog is not installed"
    need_package iproute2
    select_jdk
    sudo=()
    [[ $(id -u) == 0 ]] || sudo=(sudo --preserve-env=JAVA_HOME)
    exec "${sudo[@]}" timeout --signal=KILL 600 unshare --mount --propagation private --net --pid --fork --kill-child \
        --mount-proc ci/packaging/check-install.sh "$archives" --isolated
fi

isolate() {
    local directory layers
    mount -t tmpfs -o mode=755 tmpfs /run
    mkdir -p /run/check/bin
    cp "$archives"/seedlog-* specs/guides/{install,upgrade}.md /run/check/
    cp ci/packaging/systemctl-stand-in /run/check/bin/systemctl
    cd /run/check
    for directory in /etc /opt /usr/local /var; do
        layers=/run/layers$directory
        install -d -m 755 "$layers"/{upper,work}
        mount -t overlay -o "lowerdir=$directory,upperdir=$layers/upper,workdir=$layers/work" overlay $directory
    done
    mount -t tmpfs tmpfs /tmp
    echo "127.0.0.1 localhost $HOSTNAME" >/etc/hosts
    export PATH=/run/check/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin HOME=/run/check
    unset "${!SEEDLOG_@}" XDG_CACHE_HOME
    ip link set lo up
}

# follow PAGE HEADING: runs the blocks of that section
follow() {
    local commands
    commands=$(awk -v heading="$2" '
        /^```/ { is_code = !is_code; is_run = is_code && is_wanted && $0 == "```bash"; next }
        !is_code && sub(/^#+ /, "") { is_wanted = $0 == heading }
        is_run' "$1")
    [[ -n $commands ]] || fail "$1 has no commands under '$2'"
    echo "following '$2' in $1"
    bash -e -o pipefail -c "$commands" || fail "the commands under '$2' in $1 have failed"
}

can_read() { setpriv --reuid="$1" --regid="$(id -g "$1")" --clear-groups test -r "$2"; }

require_private() {
    can_read seedlog "$1" || fail "the service cannot read $1"
    ! can_read nobody "$1" || fail "other users can read $1"
}

await_node() { until seedlog status &>/dev/null; do systemctl is-active seedlog || fail "the node has exited"; done; }

# upgrade CONFIG PARTITIONS: changes a setting, and expects the upgraded node to have that setting and the old records
upgrade() {
    local before
    echo "num.partitions=$2" >>"$1"
    touch /opt/seedlog/lib/previous-release
    before=$(stat -c '%n %U %G %a %y' "$1" $UNIT && cat "$1" $UNIT)
    follow upgrade.md 'Upgrade a systemd service'
    await_node
    [[ $before == "$(stat -c '%n %U %G %a %y' "$1" $UNIT && cat "$1" $UNIT)" ]] || fail "the upgrade has changed $1 or the unit"
    [[ ! -e /opt/seedlog/lib/previous-release ]] || fail "the upgrade has kept a file of the previous release"
    [[ -e /opt/seedlog.previous/lib/previous-release ]] || fail "the upgrade has not saved the previous release"
    require_private "$1"
    [[ $(seedlog consume orders --until end) == apples ]] || fail "the upgrade has lost a record"
    seedlog topic create "topic-$2"
    [[ -d /var/lib/seedlog/data/topic-$2-$(($2 - 1)) ]] || fail "the node has not read $1"
}

isolate
# The guides must not depend on root's umask.
umask 077
follow install.md 'Install the archive'
follow install.md 'Build the class cache'
follow install.md 'Start a systemd service'
require_private $CONFIG
seedlog topic create orders
echo apples | seedlog produce orders
upgrade $CONFIG 2

echo "checking a unit that reads its configuration from /opt/seedlog/conf"
systemctl stop seedlog
rm $CONFIG
sed -i "s|$CONFIG|/opt/seedlog/conf/server.properties|" $UNIT
systemctl start seedlog
await_node
upgrade /opt/seedlog/conf/server.properties 3
systemctl stop seedlog
echo "ok: the installation and upgrade guides"
