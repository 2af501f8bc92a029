#!/usr/bin/env bash
# Installs and upgrades the Helm chart on a real Kubernetes API server, with the values in specs/guides/kubernetes.md.
# There is no kubelet, so Podman runs the resulting pods, using the image that ci/packaging/oci-image has built.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/common.sh
source ci/lib/common.sh
# shellcheck source=ci/lib/checks.sh
source ci/lib/checks.sh
# shellcheck source=ci/lib/containers.sh
source ci/lib/containers.sh
# shellcheck source=ci/lib/node.sh
source ci/lib/node.sh
# shellcheck source=ci/lib/kubernetes.sh
source ci/lib/kubernetes.sh

CHART=net-real/charts/seedlog
DOMAIN=demo-nodes.default.svc.cluster.local
work=$(mktemp -d)
chmod 755 "$work"
network=seedlog-chart-$$
trap 'kubernetes_kill; podman network rm --force --time 0 $network &>/dev/null || true; rm -rf "$work"' EXIT
use_podman "$work"
need jq jq
need kcat kcat
need openssl openssl
need_kerberos

# rejected TEXT COMMAND...: expects the command to fail with this text
rejected() {
    ! "${@:2}" &>"$work/out" || fail "accepted: ${*:2}"
    grep -qF -- "$1" "$work/out" || fail "'$1' is not in the output of ${*:2}: $(<"$work/out")"
}

# expect RESOURCE JQ_CONDITION
expect() { kubectl get "$1" -o json | jq -e "$2" >/dev/null || fail "not $2: $(kubectl get "$1" -o yaml)"; }

render() { helm template plain $CHART "$@"; }
render_listener() { render --set-json 'externalListeners.a={"port": 9095, "address": "k-{id}:9095"}' --set "$1"; }

invalid_values() {
    local a=externalListeners.a
    local secure=tls.secretName=t,$a.authentication=mtls
    helm lint --quiet --strict $CHART
    rejected 'voters must be' render --set voters=2
    rejected 'set sasl.secretName' render --set 'sasl.mechanisms={SCRAM-SHA-256}'
    rejected 'set sasl.jaas.PLAIN' render --set 'sasl.mechanisms={PLAIN}'
    rejected 'an entry for each node' render --set 'rack.enabled=true,rack.names={a}'
    rejected 'managed by the chart' render --set 'config.controller\.quorum\.voters=0@a:9093'
    rejected 'managed by the chart' render --set 'env[0].name=KAFKA_CONTROLLER_QUORUM_VOTERS'
    rejected 'set tls.secretName' render_listener brokers=0
    rejected 'requires authentication' render_listener tls.secretName=t
    rejected 'allowInsecure=true' render_listener "tls.secretName=t,$a.authentication=none"
    rejected 'allowInsecure=true' render_listener "$a.tls=false"
    rejected 'must be one of' render_listener "$secure,$a.authentication=typo"
    rejected 'already in use' render_listener "$secure,$a.port=9093"
    rejected 'its own address' render_listener "$secure,$a.address=kafka:9095"
    rejected 'managed by the chart' render_listener "$secure,"'config.listener\.name\.a\.ssl\.client\.auth=none'
    render_listener "$a.tls=false,$a.authentication=none,$a.allowInsecure=true" >/dev/null
}

default_installation() {
    kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
    helm install plain $CHART
    eventually "the restricted policy admits the pods" kubectl get pod plain-2
    # With several StatefulSets, an update would stop several nodes at the same time.
    expect statefulsets '[.items[].spec.replicas] == [3]'
    expect poddisruptionbudget/plain '.spec.maxUnavailable == 1'
    expect configmap/plain \
        '.data["voter.properties"] | contains("2@plain-2.plain-nodes.default.svc.cluster.local:9093")'
    expect services 'all(.items[]; .spec.type == "ClusterIP")'
    expect pod/plain-0 '.spec | .serviceAccountName == "plain"
        and .containers[0].readinessProbe.httpGet.path == "/readyz"'
    expect networkpolicy/plain '.spec | [.ingress[] | select(any(.ports[]; .port == 9093 or .port == 9094)) | .from]
        == [[{podSelector}]]'
}

upgrades() {
    local change
    for change in voters=1 voters=5 voters=1,brokers=2 clusterId=another; do
        rejected 'cannot be changed' helm upgrade plain $CHART --set $change
    done
    helm upgrade plain $CHART --set 'brokers=1,rack.enabled=true,envFrom[0].secretRef.name=keys' >/dev/null
    eventually "the additional broker is created" kubectl get pod plain-3
    expect pod/plain-3 '.spec.containers[0].envFrom[0].secretRef.name == "keys"'
    rejected 'its rack is unknown' kubernetes_run_pod plain-3 "$work" --rm --network none
    helm rollback plain
    render --set voters=1 >"$work/rendered"
    rejected 'updates to statefulset spec' kubectl apply -f "$work/rendered"
    rejected 'cannot be changed' kubernetes_run_pod plain-0 "$work" --rm --network none
    helm uninstall plain
    rejected 'cannot be changed' helm install plain $CHART --set voters=1
    helm install plain $CHART >/dev/null
}

create_secrets() {
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=demo -addext "subjectAltName=DNS:*.$DOMAIN,DNS:localhost" \
        -keyout "$work/tls.key" -out "$work/tls.crt" 2>/dev/null
    cp "$work/tls.crt" "$work/ca.crt"
    kubectl create secret generic demo-tls --from-file="$work"/{tls.crt,tls.key,ca.crt}
    password=$(openssl rand -hex 16)
    kubectl create secret generic demo-admin --from-literal=password="$password"
    # A broker validates its keytab at startup, and needs no KDC to do so.
    {
        printf 'addent -password -p kafka/%s@EXAMPLE.COM -k 1 -e aes256-cts\nsecret\n' demo-{0,1}.$DOMAIN
        echo "wkt $work/kafka.keytab"
    } | ktutil >/dev/null
    printf '[libdefaults]\ndefault_realm = EXAMPLE.COM\n' >"$work/krb5.conf"
    kubectl create secret generic demo-kerberos --from-file="$work"/{kafka.keytab,krb5.conf}
}

# Builds the example policy from the plugin guide.
create_plugin() {
    local jdk=${JAVA_HOME:+$JAVA_HOME/bin/} jars=$work/demo-plugins
    ./mvnw -q -B -ntp -f ci/clients/plugins/pom.xml dependency:copy-dependencies -DincludeArtifactIds=kafka-clients \
        "-DoutputDirectory=$jars"
    sed -n '/^import java.util.Map/,/^}/p' specs/guides/plugins.md >"$work/TeamPrefix.java"
    "${jdk}javac" -cp "$jars/*" "$work/TeamPrefix.java"
    "${jdk}jar" cf "$jars/team-prefix.jar" -C "$work" TeamPrefix.class
}

# Installs all of the guide's values, and two NodePort listeners that clients on this host can reach.
secure_installation() {
    local port index
    local -a files
    for index in 0 1 2 3; do
        node_take_port
        addresses[index]=localhost:$port
    done
    awk -v to="$work/guide-" '/^```/ { inside = /yaml/; n++; next } inside { print >(to (100 + n) ".yaml") }' \
        specs/guides/kubernetes.md
    cat >"$work/local.yaml" <<END
voters: 1
brokers: 1
config: {log.retention.bytes: 1000000000}
sasl:
  # Debian's kcat needs PLAIN, because librdkafka before 2.6.1 sends an invalid SCRAM nonce.
  mechanisms: [SCRAM-SHA-512, GSSAPI, PLAIN]
  jaas:
    PLAIN: |
      org.apache.kafka.common.security.plain.PlainLoginModule required
      user_admin="\${directory:/etc/kafka/sasl:password}";
externalListeners:
  sasl: {port: 9096, type: NodePort, addresses: ["${addresses[0]}", "${addresses[1]}"]}
  mutual: {port: 9097, type: NodePort, addresses: ["${addresses[2]}", "${addresses[3]}"], authentication: mtls}
END
    files=("$work"/*.yaml)
    helm lint --quiet --strict $CHART "${files[@]/#/--values=}"
    helm install demo $CHART "${files[@]/#/--values=}"
    expect service/demo-public-1 '.spec.type == "LoadBalancer"
        and any(.metadata.annotations[]; . == "kafka-1.example.com")'
    expect serviceaccount/demo '.metadata.annotations | has("eks.amazonaws.com/role-arn")'
    expect networkpolicy/demo '[.spec.ingress[] | select(.from | not) | .ports[].port]
        | sort == [9095, 9096, 9097, 9404]'
    podman network create $network >/dev/null
    start_pod 0
    start_pod 1
    await_pods
}

# start_pod INDEX: runs a pod, and publishes the node ports of its own services
start_pod() {
    local -a ports
    kubernetes_schedule "demo-$1" "zone-$1"
    mapfile -t ports < <(kubectl get services -o json | jq -r --arg pod "demo-$1" '.items[].spec
        | select(.type == "NodePort" and .selector["statefulset.kubernetes.io/pod-name"] == $pod)
        | .ports[] | "--publish=127.0.0.1:\(.nodePort):\(.targetPort)"')
    kubernetes_run_pod "demo-$1" "$work" --detach --replace --name "$network-$1" --network $network \
        --network-alias "demo-$1.$DOMAIN" "${ports[@]}" >/dev/null
}

await_pods() {
    local pod probe
    for pod in "$network"-{0,1}; do
        await_ready "$pod"
        for probe in healthz readyz; do
            eventually "/$probe of $pod" podman exec "$pod" wget -q -O /dev/null http://127.0.0.1:9404/$probe
        done
    done
}

tls_client() { timeout 60 kcat -X{broker.address.family=v4,security.protocol=SSL,ssl.ca.location="$work/ca.crt"} "$@"; }
mutual_client() {
    tls_client -b "${addresses[2]}" -Xssl.{key.location="$work/tls.key",certificate.location="$work/tls.crt"} "$@"
}
sasl_client() {
    tls_client -b "${addresses[0]}" -Xsecurity.protocol=SASL_SSL \
        -Xsasl.{mechanism=PLAIN,username=admin,password="$password"} "$@"
}

in_pod() {
    local module=org.apache.kafka.common.security.scram.ScramLoginModule
    podman exec $network-0 seedlog "$@" -b "demo-0.$DOMAIN:9092" -X security.protocol=SASL_SSL \
        -X ssl.truststore.type=PEM -X ssl.truststore.location=/etc/kafka/secrets/ca.crt \
        -X sasl.mechanism=SCRAM-SHA-512 -X "sasl.jaas.config=$module required username=admin password=\"$password\";"
}

expect_records() { [[ $("$1" -C -q -e -t team-orders | sort | xargs) == '0 1' ]] || fail "$1 read the wrong records"; }

clients() {
    local partition settings
    in_pod broker can-stop 1 --max-wait 1m
    rejected POLICY_VIOLATION in_pod topic create orders
    # Each broker leads one partition, so the clients need both external addresses.
    in_pod topic create team-orders -p 2
    for partition in 0 1; do sasl_client -P -t team-orders -p $partition <<<$partition; done
    expect_records mutual_client
    password=wrong rejected 'Authentication failed' sasl_client -L -m 3
    rejected 'Failed to acquire metadata' tls_client -b "${addresses[0]}" -L -m 3
    rejected 'Failed to acquire metadata' tls_client -b "${addresses[2]}" -L -m 3
    settings=$(in_pod config get --broker 1)
    [[ $settings == *zone-1* && $settings == *PUBLIC://kafka-1.example.com:9095* ]] || fail "broker 1 has: $settings"
    ! has_logged $network-0 "$password" || fail "the password was logged"
}

upgrade_with_data() {
    helm upgrade demo $CHART --reuse-values --set 'rack.names={east,west}' >/dev/null
    podman stop --time 60 $network-1
    kubectl delete pod demo-1 --force --wait=false 2>/dev/null
    start_pod 1
    await_pods
    [[ $(in_pod config get --broker 1) == *west* ]] || fail "the upgrade did not change the rack"
    expect_records sasl_client
}

kubernetes_start "$work/kubernetes"
for step in invalid_values default_installation upgrades create_secrets create_plugin secure_installation clients \
    upgrade_with_data; do
    headline $step
    $step
done
echo "ok: the chart installs and upgrades, and its pods serve internal and external clients"
