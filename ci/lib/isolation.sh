# Runs a command in private namespaces and cgroups, in which a kubelet cannot change the host.
# Source it after ci/lib/common.sh. Its functions rely on `set -e`, so never call them in a condition.
# shellcheck shell=bash

NAMESPACES=(net mnt uts ipc cgroup pid)
CGROUP_CONTROLLERS=(blkio cpu cpuacct cpuset devices freezer memory pids)
# The kubelet would change these host-wide settings, so it gets private files with the values that it expects.
KUBELET_SYSCTLS=(vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000)

unsupported() { fail "this host is unsupported: $*"; }

# Changes nothing.
isolation_require_support() {
    local expected each
    [[ $(id -u) == 0 ]] || unsupported "the check needs root"
    expected=$(printf '%s\n' '' name=systemd "${CGROUP_CONTROLLERS[@]}" | sort)
    [[ $(cut -d: -f2 /proc/self/cgroup | sort) == "$expected" ]] \
        || unsupported "the check needs hybrid cgroups, with one hierarchy for each of ${CGROUP_CONTROLLERS[*]}"
    for each in $(own_cgroups); do
        [[ -w $each ]] && grep -qx $$ "$each/cgroup.procs" || unsupported "cannot create a cgroup in $each"
    done
    # CAP_SETPCAP, CAP_NET_ADMIN and CAP_SYS_ADMIN
    (((16#$(awk '/^CapEff/ { print $2 }' /proc/self/status) & 0x201100) == 0x201100)) \
        && unshare --net --mount --uts --ipc --cgroup --pid --fork true || unsupported "cannot create namespaces"
    [[ -d /proc/sys/net/bridge ]] && grep -qw overlay /proc/filesystems \
        || unsupported "the kernel needs br_netfilter and overlay"
    # The kernel would load missing modules on demand.
    for each in veth nf_tables nft_{compat,chain_nat} nf_conntrack_netlink ipt_REJECT \
        xt_{addrtype,comment,conntrack,mark,nat,nfacct,statistic,tcpudp,MASQUERADE}; do
        [[ ! -e /proc/modules || -d /sys/module/$each ]] || unsupported "the kernel module $each is not loaded"
    done
}

own_cgroups() {
    local name path
    while IFS=: read -r _ name path; do
        name=${name#name=}
        echo "/sys/fs/cgroup/${name:-unified}${path%/}"
    done </proc/$$/cgroup
}

host_settings() {
    (cd /proc/sys && grep . "${KUBELET_SYSCTLS[@]%=*}" kernel/hostname net/ipv4/{ip_forward,conf/all/route_localnet} \
        net/bridge/* net/netfilter/nf_conntrack_{max,buckets})
    cat /etc/{hosts,resolv.conf} /proc/self/mounts
    ls /sys/class/net /sys/module
    iptables-save | sed '/^#/d; s/\[.*\]$//'
    # Another check may be running in its own cgroups.
    find /sys/fs/cgroup -name 'seedlog-isolated-*' -prune -name "${ISOLATION_DIR##*/}" -print \
        -o -name 'kubepods*' -print 2>/dev/null || true
}

# isolation_run COMMAND...: runs the command as PID 1, and exits with its status. The command must call isolation_enter.
isolation_run() {
    local parent cgroup
    ISOLATION_DIR=$(mktemp -d /tmp/seedlog-isolated-XXXXXX)
    settings_before=$(host_settings) created_cgroups=() isolated_pid=''
    trap isolation_clean_up EXIT
    trap 'exit 130' INT TERM HUP
    for parent in $(own_cgroups); do
        cgroup=$parent/${ISOLATION_DIR##*/}
        mkdir "$cgroup"
        created_cgroups+=("$cgroup")
        [[ $parent != /sys/fs/cgroup/cpuset* ]] || cp "$parent"/cpuset.{cpus,mems} "$cgroup"
    done
    HOST_NAMESPACES=$(readlink "${NAMESPACES[@]/#//proc/self/ns/}")
    export ISOLATION_DIR HOST_NAMESPACES
    (
        for cgroup in "${created_cgroups[@]}"; do echo $BASHPID >"$cgroup/cgroup.procs"; done
        exec setpriv --pdeathsig KILL --bounding-set -sys_module \
            unshare --net --mount --uts --ipc --cgroup --pid --fork --kill-child --mount-proc "$@"
    ) &
    isolated_pid=$!
    wait $isolated_pid
    exit
}

# When PID 1 dies, the kernel kills the other processes, and removes the mounts, interfaces and firewall rules.
isolation_clean_up() {
    local cgroup
    [[ -z $isolated_pid ]] || kill -KILL "$isolated_pid" 2>/dev/null || true
    for cgroup in "${created_cgroups[@]}"; do
        # A cgroup that remains fails the comparison below.
        (eventually "$cgroup is removed" find "$cgroup" -depth -type d -delete) || true
    done
    rm -rf --one-file-system "$ISOLATION_DIR"
    diff <(echo "$settings_before") <(host_settings) || fail "the host's settings have changed"
}

# Verifies that the namespaces are private, and then hides the parts of the host that Kubernetes writes to.
isolation_enter() {
    local each
    [[ $$ == 1 && -d ${ISOLATION_DIR:-} ]] || fail "not started by isolation_run"
    for each in "${NAMESPACES[@]}"; do
        [[ $HOST_NAMESPACES == *"$each:["* && $HOST_NAMESPACES != *"$(readlink "/proc/self/ns/$each")"* ]] \
            || fail "the $each namespace is not private"
    done
    ! grep -q ' shared:' /proc/self/mountinfo || fail "mounts would propagate to the host"
    mount -t tmpfs tmpfs /run
    mount -t tmpfs tmpfs /dev/shm
    mount -t sysfs -o ro sysfs /sys
    mount -t tmpfs tmpfs /sys/fs/cgroup
    for each in "${CGROUP_CONTROLLERS[@]}"; do mount --mkdir -t cgroup -o "$each" cgroup "/sys/fs/cgroup/$each"; done
    mount --mkdir -t cgroup -o none,name=systemd cgroup /sys/fs/cgroup/systemd
    mount --mkdir -t cgroup2 cgroup2 /sys/fs/cgroup/unified
    for each in lib log; do mount --bind "$(mktemp -d -p "$ISOLATION_DIR")" /var/$each; done
    for each in "${KUBELET_SYSCTLS[@]}"; do isolation_replace_file "/proc/sys/${each%=*}" "${each#*=}"; done
    mount --make-rshared /
}

# isolation_replace_file PATH CONTENT
isolation_replace_file() {
    local file=$ISOLATION_DIR/${1//\//-}
    echo "$2" >"$file"
    mount --bind "$file" "$1"
}

isolation_require_private_sysctls() {
    local each
    for each in "${KUBELET_SYSCTLS[@]%=*}"; do
        [[ /proc/sys/$each -ef $ISOLATION_DIR/-proc-sys-${each//\//-} ]] || fail "/proc/sys/$each is the host's"
    done
}
