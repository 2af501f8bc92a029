# Runs a Kubernetes control plane without a kubelet: etcd, the API server, and the controllers that create pods and
# volume claims. Source it after ci/lib/common.sh, ci/lib/containers.sh and ci/lib/node.sh.
# shellcheck shell=bash

KUBERNETES_VERSION=1.34.3
kubernetes_pids=()

# kubernetes_start FOLDER: starts the control plane on loopback, and points kubectl and helm at it
kubernetes_start() {
    local folder=$1 port etcd token zone
    use_conda "kubernetes-$KUBERNETES_VERSION" kubernetes-{server,client}="$KUBERNETES_VERSION" kubernetes-helm=4 etcd
    mkdir -m 700 "$folder"
    node_take_port
    etcd=http://127.0.0.1:$port
    node_take_port
    kubernetes_launch "$folder" etcd --data-dir "$folder/etcd" --{listen,advertise}-client-urls="$etcd" \
        --listen-peer-urls "http://127.0.0.1:$port"
    token=$(openssl rand -hex 16)
    echo "$token,admin,admin,system:masters" >"$folder/tokens.csv"
    openssl genrsa -out "$folder/accounts.key" 2048
    node_take_port
    # The feature gate is enabled by default from Kubernetes 1.35.
    kubernetes_launch "$folder" kube-apiserver --etcd-servers "$etcd" --{bind,advertise}-address=127.0.0.1 \
        --endpoint-reconciler-type none --secure-port "$port" --cert-dir "$folder" --authorization-mode RBAC \
        --token-auth-file "$folder/tokens.csv" --service-account-{key,signing-key}-file="$folder/accounts.key" \
        --service-account-issuer https://kubernetes.default.svc --service-cluster-ip-range 10.96.0.0/24 \
        --service-node-port-range 20000-32767 --feature-gates PodTopologyLabelsAdmission=true
    export KUBECONFIG=$folder/config KUBECACHEDIR=$folder/cache
    unset "${!HELM_@}"
    cat >"$KUBECONFIG" <<END
clusters: [{name: test, cluster: {server: "https://127.0.0.1:$port", certificate-authority: apiserver.crt}}]
users: [{name: test, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
current-context: test
END
    (eventually "the API server is ready" kubectl get --raw /readyz) || fail "$(tail -n 20 "$folder"/*.log)"
    kubernetes_launch "$folder" kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false \
        --secure-port 0 --controllers statefulset,serviceaccount
    for zone in zone-{0,1}; do
        kubectl create -f - <<<"---
            {apiVersion: v1, kind: Node, metadata: {name: host-$zone, labels: {topology.kubernetes.io/zone: $zone}}}"
    done
}

# kubernetes_launch FOLDER COMMAND...
kubernetes_launch() {
    "${@:2}" </dev/null &>"$1/$2.log" &
    kubernetes_pids+=($!)
    disown
}

kubernetes_kill() { kill -KILL "${kubernetes_pids[@]}" 2>/dev/null || true; }

# kubernetes_schedule POD zone-0|zone-1: binds a pod to a host in that zone, as the scheduler would
kubernetes_schedule() {
    eventually "the pod $1 is created" kubectl get pod "$1"
    kubectl create --raw "/api/v1/namespaces/default/pods/$1/binding" -f - >/dev/null <<END
{"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "$1"}, "target": {"kind": "Node", "name": "host-$2"}}
END
}

# kubernetes_run_pod POD FOLDER PODMAN_OPTION...: runs a pod's container with the command, environment and volumes that
# the API server has for it, as the kubelet would. Each Secret, ConfigMap or claim becomes a subfolder of FOLDER.
kubernetes_run_pod() {
    local pod kind name path
    local -a options command
    pod=$(kubectl get pod "$1" -o json)
    mapfile -t command < <(jq -r '.spec.containers[0].command[]' <<<"$pod")
    mapfile -t options < <(jq -r '.metadata as $pod | .spec.containers[0].env[] | "--env=\(.name)=" + (.value //
        (.valueFrom.fieldRef.fieldPath | if . == "metadata.name" then $pod.name
            else $pod.labels[split("\u0027")[1]] end))' <<<"$pod")
    while read -r path kind name; do
        install -d -m 777 "$2/$name"
        [[ $kind == claim ]] || kubernetes_write_entries "$kind" "$name" "$2/$name"
        options+=("--volume=$2/$name:$path")
    done < <(jq -r '.spec | .containers[0].volumeMounts[] as $mount | .volumes[] | select(.name == $mount.name)
        | $mount.mountPath + (if $mount.readOnly then ":ro " else " " end) + if .secret then
            "secret \(.secret.secretName)" elif .configMap then "configmap \(.configMap.name)"
            else "claim \(.persistentVolumeClaim.claimName)" end' <<<"$pod")
    podman run --read-only --read-only-tmpfs=false --cap-drop all "${options[@]}" "${@:3}" "$IMAGE" "${command[@]}"
}

# kubernetes_write_entries secret|configmap NAME FOLDER: replaces files atomically, because other pods may read them
kubernetes_write_entries() {
    local key value
    kubectl get "$1" "$2" -o json | jq -r '.kind as $kind | .data | to_entries[]
        | .key + " " + (.value | if $kind == "Secret" then . else @base64 end)' | while read -r key value; do
        base64 -d <<<"$value" >"$3/.new"
        chmod 644 "$3/.new"
        mv "$3/.new" "$3/$key"
    done
}
