# Runs a complete single-node Kubernetes, with the image and the release archive that ci/packaging/oci-image has built.
# It has no load balancers and enforces no network policies. Source it from the root of the checkout.
# shellcheck shell=bash

# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/containers.sh
source ci/lib/containers.sh
# shellcheck source=ci/lib/isolation.sh
source ci/lib/isolation.sh

KUBERNETES_VERSION=1.34.3 NODE_IP=10.244.0.1 CHECKOUT=$PWD
GUIDE=$CHECKOUT/specs/guides/containers.md

# kubernetes_prepare LOG_FOLDER: installs the programs. Call it before isolation_run, after which there is no network.
kubernetes_prepare() {
    local each
    isolation_require_support
    for each in runc iptables conntrack iproute2 containernetworking-plugins jq openssl curl unzip; do
        need_package $each
    done
    use_conda "kubernetes-node-$KUBERNETES_VERSION" kubernetes-{server,client,node}="$KUBERNETES_VERSION" \
        kubernetes-helm=4 etcd coredns
    # Installing this package would start a service on the host.
    if [[ ! -x target/containerd/usr/bin/ctr ]]; then
        mkdir -p target/containerd
        (cd target/containerd && apt-get -qq update && apt-get -qq download containerd && dpkg-deb -x ./*.deb .)
    fi
    PATH=$PWD/target/containerd/usr/bin:$PATH
    rm -rf "$1"
    mkdir -p "$1"
}

# kubernetes_start LOG_FOLDER: starts Kubernetes, and changes to an unpacked release, in which the guide's commands work
kubernetes_start() {
    isolation_enter
    logs=$1 state=$ISOLATION_DIR
    export HOME=$state KUBECONFIG=$state/kubeconfig
    # A JVM names its file in the host's /tmp after its process id, which is not unique across namespaces.
    export JAVA_TOOL_OPTIONS=-XX:-UsePerfData
    unset "${!HELM_@}" {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY
    trap 'kubernetes_save_logs &>"$logs/pods.log" || true' EXIT
    kubernetes_create_network
    kubernetes_launch containerd --config "$CHECKOUT/ci/packaging/kubernetes/containerd.toml"
    kubernetes_start_control_plane
    kubernetes_import_images
    kubernetes_start_node
    for volume in {1..14}; do kubernetes_create_volume "volume-$volume"; done
    kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
    tar -xzf target/dist/seedlog-*.tar.gz -C "$state"
    cd "$state"/seedlog-* || exit
}

kubernetes_launch() {
    "$@" </dev/null &>"$logs/$1.log" &
    disown
}

kubernetes_save_logs() {
    kubectl get pods,events
    kubectl logs --prefix --tail 300 --ignore-errors -l app.kubernetes.io/instance
}

kubernetes_create_network() {
    hostname node1
    isolation_replace_file /etc/resolv.conf "nameserver $NODE_IP"
    isolation_replace_file /etc/hosts "127.0.0.1 localhost"$'\n'"$NODE_IP node1"
    ip link set lo up
    # A fixed MAC address keeps the gateway's address stable while pods come and go.
    ip link add cni0 address 02:00:00:00:00:01 up type bridge
    ip address add $NODE_IP/24 dev cni0
    ip route add 10.96.0.0/24 dev cni0
    sysctl -qw net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1
    install -D -t /run/cni-config ci/packaging/kubernetes/pods.conflist
}

kubernetes_start_control_plane() {
    local token
    token=$(openssl rand -hex 16)
    echo "$token,admin,admin,system:masters" >"$state/tokens.csv"
    openssl genrsa -out "$state/accounts.key" 2048
    kubernetes_launch etcd --data-dir "$state/etcd" --unsafe-no-fsync
    # The feature gate is enabled by default from Kubernetes 1.35.
    kubernetes_launch kube-apiserver --etcd-servers http://127.0.0.1:2379 --{bind,advertise}-address=$NODE_IP \
        --cert-dir "$state" --authorization-mode RBAC --token-auth-file "$state/tokens.csv" \
        --service-account-{key,signing-key}-file="$state/accounts.key" --service-cluster-ip-range 10.96.0.0/24 \
        --service-account-issuer https://kubernetes.default.svc --kubelet-preferred-address-types InternalIP \
        --feature-gates PodTopologyLabelsAdmission=true
    cat >"$KUBECONFIG" <<END
clusters: [{name: test, cluster: {server: "https://$NODE_IP:6443", certificate-authority: $state/apiserver.crt}}]
users: [{name: test, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
current-context: test
END
    eventually "the API server is ready" curl -fk https://$NODE_IP:6443/readyz
    kubernetes_launch kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 \
        --flex-volume-plugin-dir /var/lib/kubelet/volume-plugins
    kubernetes_launch kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
}

kubernetes_start_node() {
    isolation_require_private_sysctls
    kubernetes_launch kubelet --config ci/packaging/kubernetes/kubelet.yaml --kubeconfig "$KUBECONFIG" \
        --node-ip $NODE_IP --node-labels topology.kubernetes.io/zone=zone-a
    # The conntrack options leave the host's limits unchanged.
    kubernetes_launch kube-proxy --kubeconfig "$KUBECONFIG" --proxy-mode iptables --cluster-cidr 10.244.0.0/24 \
        --conntrack-{max-per-core,tcp-timeout-established,tcp-timeout-close-wait}=0 --oom-score-adj 0
    kubernetes_launch coredns -conf ci/packaging/kubernetes/Corefile
    kubectl wait node/node1 --for create --timeout 2m
    kubectl wait node/node1 --for condition=Ready --timeout 2m
}

# Imports Seedlog under the guide's repository, with the tag that the build gave it, and a minimal sandbox image.
kubernetes_import_images() {
    local name
    ctr -n k8s.io images import target/dist/seedlog-*-image.tar
    name=$(ctr -n k8s.io images list -q | grep ^localhost/seedlog:)
    ctr -n k8s.io images tag "$name" "example.org/${name#*/}"
    (
        cd "$(mktemp -d -p "$state")" || exit
        gcc -Os -static -o pause -x c - <<<'int pause(void); int main(void) { for (;;) pause(); }'
        tar -cf layer.tar --mode 755 pause
        jq -n --arg layer "sha256:$(sha256sum layer.tar | cut -d' ' -f1)" --arg arch "$(dpkg --print-architecture)" \
            '{architecture: $arch, os: "linux", config: {User: "65535:65535", Entrypoint: ["/pause"]},
            rootfs: {type: "layers", diff_ids: [$layer]}}' >config.json
        jq -n '[{Config: "config.json", RepoTags: ["localhost/pause:1"], Layers: ["layer.tar"]}]' >manifest.json
        tar -c manifest.json config.json layer.tar | ctr -n k8s.io images import -
    )
}

# kubernetes_create_volume NAME: creates a volume in /var/lib/volumes/NAME. A released volume is not reused.
kubernetes_create_volume() {
    mkdir -p "/var/lib/volumes/$1"
    kubectl create --validate=false -f - >/dev/null <<END
apiVersion: v1
kind: PersistentVolume
metadata: {name: $1}
spec:
  capacity: {storage: 10Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /var/lib/volumes/$1}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: Exists}]}]}}
END
}

# guide_blocks HEADING LANGUAGE: prints the code blocks in a section of the guide
guide_blocks() {
    awk -v heading="$1" -v fence='```'"$2" '/^```/ { inside = !inside; wanted = inside && $0 == fence; next }
        !inside && sub(/^#+ /, "") { section = $0 } wanted && section == heading' "$GUIDE" | grep .
}

# follow_guide HEADING: runs the commands in a section of the guide
follow_guide() {
    local commands
    commands=$(guide_blocks "$1" '')
    timeout 6m bash -euxo pipefail -c "$commands"
}

# rejected TEXT COMMAND...: expects the command to fail with this text
rejected() {
    ! "${@:2}" &>"$logs/rejected" || fail "accepted: ${*:2}"
    grep -qF -- "$1" "$logs/rejected" || fail "'$1' is not in the output of ${*:2}: $(<"$logs/rejected")"
}

# expect RESOURCE JQ_CONDITION
expect() { kubectl get "$1" -o json | jq -e "$2" >/dev/null || fail "not $2: $(kubectl get "$1" -o yaml)"; }

pod_has_logged() { [[ $(kubectl logs "$1") == *"$2"* ]]; }

metrics_of() { curl -sf "http://$(kubectl get pod "$1" -o 'jsonpath={.status.podIP}'):9404/metrics"; }

await_pod() { kubectl wait "pod/$1" --for create && kubectl wait "pod/$1" --for condition=Ready --timeout 4m; }

await_rollout() { kubectl rollout status statefulset/demo --timeout 6m >/dev/null; }

run_steps() {
    local step
    for step in "$@"; do
        headline "$step"
        $step
    done
}
