# Functions for scripts that build or run containers. Source it after ci/lib/common.sh and ci/lib/checks.sh.
# shellcheck shell=bash

# shellcheck disable=SC2034
IMAGE=localhost/seedlog:latest

# use_podman FOLDER: installs podman, and configures it for a host that is itself a sandbox: crun rejects hybrid
# cgroups, and podman's default limits are above those of such a host.
use_podman() {
    need runc runc
    need iptables iptables
    need fuse-overlayfs fuse-overlayfs
    need /usr/lib/cni/dnsname golang-github-containernetworking-plugin-dnsname
    need /usr/lib/cni/bridge containernetworking-plugins
    need podman podman
    export CONTAINERS_CONF=$1/containers.conf
    cat >"$CONTAINERS_CONF" <<END
[engine]
runtime = "runc"
[containers]
default_ulimits = ["nofile=20000:20000", "nproc=20000:20000"]
[network]
network_backend = "cni"
END
}

# serve_docker_api FOLDER: lets Docker's clients reach podman. The caller kills the process `docker_api`.
serve_docker_api() {
    export DOCKER_HOST=unix://$1/docker.sock
    podman system service --time=0 "$DOCKER_HOST" </dev/null &>"$1/docker-api.log" &
    # shellcheck disable=SC2034
    docker_api=$!
    eventually "podman serves Docker's API" test -S "$1/docker.sock"
}

# eventually WHAT COMMAND...: repeats the command until it succeeds, for up to two minutes
eventually() {
    local what=$1 deadline=$((SECONDS + 120))
    shift
    until "$@" &>/dev/null; do
        ((SECONDS < deadline)) || fail "not in time: $what"
        sleep 0.2
    done
}

# has_logged CONTAINER TEXT
has_logged() { [[ $(podman logs "$1" 2>&1) == *"$2"* ]]; }

has_ended() { [[ $(podman inspect --format '{{.State.Running}}' "$1") == false ]]; }

is_ready_or_ended() { has_logged "$1" $'\nready ' || has_ended "$1"; }

# await_ready CONTAINER: waits until its node serves
await_ready() {
    (eventually "$1 is ready" is_ready_or_ended "$1") && ! has_ended "$1" || fail "$1 says: $(podman logs "$1" 2>&1)"
}
