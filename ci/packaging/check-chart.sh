#!/usr/bin/env bash
# Checks the Helm chart's guards, and installs the secured clusters of specs/guides/containers.md on a real Kubernetes
# node. Needs root, and the output of ci/packaging/oci-image. The logs stay in target/kubernetes/chart.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/kubernetes.sh
source ci/lib/kubernetes.sh

CHART=charts/seedlog
DOMAIN=demo-nodes.default.svc.cluster.local
logs=$PWD/target/kubernetes/chart
addresses=(localhost:3000{0..3})
HAS_THIRD_VOTER='.metadata.annotations["config.seedlog.dev/voter.properties"]
    | contains("2@plain-2.plain-nodes.default.svc.cluster.local:9093")'

render() { helm template plain $CHART "$@"; }
render_listener() { render --set-json 'externalListeners.a={"port": 9095, "address": "k-{id}:9095"}' --set "$1"; }

invalid_values() {
    local a=externalListeners.a
    local secure=tls.secretName=t,$a.authentication=mtls,$a.allowWithoutAuthorizer=true
    helm lint --quiet --strict $CHART
    rejected 'voters must be' render --set voters=2
    rejected schema render --set broker=1
    rejected schema render --set config.num.partitions=3
    rejected 'set sasl.secretName' render --set 'sasl.mechanisms={SCRAM-SHA-256}'
    rejected 'set sasl.jaas.PLAIN' render --set 'sasl.mechanisms={PLAIN}'
    rejected 'an entry for each node' render --set 'rack.enabled=true,rack.names={a}'
    rejected 'managed by the chart' render --set 'config.controller\.quorum\.voters=0@a:9093'
    rejected 'managed by the chart' render --set 'env[0].name=KAFKA_CONTROLLER_QUORUM_VOTERS'
    rejected 'visible in pod annotations' render --set 'config.ssl\.key\.password=secret'
    local visible='visible in pod annotations' reference='${directory:/etc/kafka/sasl:a}'
    rejected "$visible" render --set-literal "sasl.jaas.PLAIN=Module required user_a=\"$reference\" user_b=\"b\";"
    rejected "$visible" render --set-json 'config={"listener.name.a.plain.sasl.jaas.config": "M required password=a;"}'
    rejected "$visible" render --set-json 'config={"seedlog.format.scram.credentials": "S=[name=a,password=a]"}'
    render --set-literal "sasl.jaas.PLAIN=Module required username=a password=\"$reference\";" >/dev/null
    rejected 'set tls.clientAuth' render --set 'tls.secretName=t,config.ssl\.client\.auth=none'
    rejected 'set tls.secretName' render_listener brokers=0
    rejected 'requires authentication' render_listener tls.secretName=t
    rejected 'allowInsecure=true' render_listener "tls.secretName=t,$a.authentication=none"
    rejected 'allowInsecure=true' render_listener "$a.tls=false"
    rejected 'must be one of' render_listener "$secure,$a.authentication=typo"
    rejected 'already in use' render_listener "$secure,$a.port=9093"
    rejected 'its own address' render_listener "$secure,$a.address=kafka:9095"
    rejected 'managed by the chart' render_listener "$secure,"'config.listener\.name\.a\.ssl\.client\.auth=none'
    rejected 'requires authorizer' render_listener "tls.secretName=t,$a.authentication=mtls"
    render_listener "$a.tls=false,$a.authentication=none,$a.allowInsecure=true,$a.allowWithoutAuthorizer=true" >/dev/null
}

# The default image does not exist here, so these pods never run.
default_installation() {
    helm install plain $CHART
    eventually "the restricted policy admits the pods" kubectl get pod plain-2
    # With several StatefulSets, an update would stop several nodes at the same time.
    expect statefulsets '[.items[].spec.replicas] == [3]'
    expect poddisruptionbudget/plain '.spec.maxUnavailable == 1'
    expect pod/plain-0 "$HAS_THIRD_VOTER"
    expect services 'all(.items[]; .spec.type == "ClusterIP")'
    expect pod/plain-0 '.spec | .serviceAccountName == "plain"
        and .containers[0].readinessProbe.httpGet.path == "/readyz"'
    expect networkpolicy/plain '.spec | [.ingress[] | select(any(.ports[]; .port == 9093 or .port == 9094)) | .from]
        == [[{podSelector}], [{podSelector} | .podSelector.matchLabels["app.kubernetes.io/name"] = "seedlog-hook"]]'
    expect networkpolicy/plain '[.spec.ingress[] | select([.ports[].port] == [9092]) | .from] == [[{podSelector: {}}]]'
}

# A release whose unauthenticated client port is open to all namespaces is not restricted silently.
open_client_port() {
    local rule
    rule=$(kubectl get networkpolicy/plain -o json | jq '.spec.ingress | map([.ports[].port] == [9092]) | index(true)')
    kubectl patch networkpolicy/plain --field-manager helm --type json \
        -p "[{\"op\": \"remove\", \"path\": \"/spec/ingress/$rule/from\"}]"
    rejected 'set networkPolicy.clientsFrom' helm upgrade plain $CHART --no-hooks
    helm upgrade plain $CHART --no-hooks --dry-run=server --set-json 'networkPolicy.clientsFrom=[{"podSelector": {}}]' \
        >/dev/null
    helm uninstall plain
    helm install plain $CHART >/dev/null
}

upgrades() {
    local change
    for change in voters=1 voters=5 voters=1,brokers=2 clusterId=another; do
        rejected 'cannot be changed' helm upgrade plain $CHART --set $change
    done
    kubectl create secret generic keys
    kubectl create priorityclass brokers --value 1000
    helm upgrade plain $CHART --no-hooks --set 'brokers=1,envFrom[0].secretRef.name=keys,priorityClassName=brokers' \
        --set image.repository=example.org/seedlog,rack.enabled=true,rack.topologyKey=kubernetes.io/os \
        --set 'affinity.podAffinity.preferredDuringSchedulingIgnoredDuringExecution=null' >/dev/null
    eventually "a pod without a rack exits" pod_has_logged plain-3 'its rack is unknown'
    expect pod/plain-3 '.spec | .containers[0].envFrom[0].secretRef.name == "keys" and .priority == 1000
        and .affinity.podAffinity'
    helm rollback plain --no-hooks
    render --set voters=1 --no-hooks >rendered
    rejected 'updates to statefulset spec' kubectl apply -f rendered
    expect statefulset/plain ".spec.template | $HAS_THIRD_VOTER"
    helm uninstall plain
    rejected 'cannot be changed' helm install plain $CHART --set voters=1
    helm install plain $CHART >/dev/null
    helm uninstall plain
}

# These definitions stand in for the Prometheus Operator's, and accept any fields.
define_monitoring_resources() {
    local kind
    for kind in PodMonitor PrometheusRule; do
        kubectl create -f - <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${kind,,}s.monitoring.coreos.com}
spec:
  group: monitoring.coreos.com
  scope: Namespaced
  names: {kind: $kind, plural: ${kind,,}s}
  versions:
    - name: v1
      served: true
      storage: true
      schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
END
    done
}

guide_installation() {
    local name
    guide_blocks 'Install a cluster with TLS and SCRAM' yaml >values.yaml
    follow_guide 'Create certificates'
    follow_guide 'Install a cluster with TLS and SCRAM'
    follow_guide 'Write and read a record' | tee output
    grep -qx hello output
    follow_guide 'Create a user for an application'
    guide_blocks 'Configure clients' properties | sed "s/PASSWORD/$(<app.password)/" >app.properties
    SEEDLOG_CDS=off bin/seedlog consume orders --until end --command-config app.properties | grep -x hello
    kubectl exec demo-0 -- seedlog broker can-stop 2 --wait
    follow_guide 'Monitor the cluster'
    expect prometheusrule/demo 'any(.spec.groups[].rules[]; .alert == "SeedlogBrokerFenced")'
    expect podmonitor/demo '.spec.podMetricsEndpoints[0].port == "metrics"'
    metrics_of demo-0 >metrics
    for name in server_certificate_{renewaldue,remainingseconds} server_kafkaserver_memoryheadroombytes \
        'network_processor_idlepercent{networkProcessor='; do
        grep -q "^kafka_$name" metrics || fail "an alert needs the metric $name"
    done
    follow_guide 'Collect diagnostics'
    unzip -q bundle.zip -d "$logs/bundle"
    ! grep -A9 'NOT COLLECTED' "$logs/bundle/summary.txt" || fail "the bundle is incomplete"
    password=$(kubectl get secret demo-admin -o 'jsonpath={.data.password}' | base64 -d)
    ! grep -rlF -e "$password" -e "$(sed -n 3p tls.key)" "$logs/bundle" || fail "the bundle contains a secret"
    helm uninstall demo
    kubectl delete pods,pvc --all --grace-period 1
    kubectl delete secret demo-tls
}

create_secrets() {
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=demo -addext "subjectAltName=DNS:*.$DOMAIN,DNS:localhost" \
        -keyout "$work/tls.key" -out "$work/tls.crt" 2>/dev/null
    cp "$work/tls.crt" "$work/ca.crt"
    kubectl create secret generic demo-tls --from-file="$work"/{tls.crt,tls.key,ca.crt}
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

mount_plugin() {
    cp -r "$logs/demo-plugins" /var/lib/volumes/plugins
    kubernetes_create_volume plugins
    kubectl create -f - <<END
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: demo-plugins}
spec: {volumeName: plugins, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
END
}

# Installs all of the guide's values, and two NodePort listeners that clients on this host can reach.
secure_installation() {
    local -a files
    awk -v to="$work/guide-" '/^```/ { inside = /yaml/; n++; next } inside { print >(to (100 + n) ".yaml") }' \
        "$GUIDE"
    cat >"$work/local.yaml" <<END
voters: 1
brokers: 1
minReadySeconds: 0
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
    await_rollout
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
    kubectl exec demo-0 -- seedlog "$@" -b "demo-0.$DOMAIN:9092" -X security.protocol=SASL_SSL \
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
    [[ $settings == *zone-a* && $settings == *PUBLIC://kafka-1.example.com:9095* ]] || fail "broker 1 has: $settings"
    ! pod_has_logged demo-0 "$password" || fail "the password was logged"
}

upgrade_with_data() {
    helm upgrade demo $CHART --reuse-values --set 'rack.names={east,west}' >/dev/null
    await_rollout
    # Broker 1 is fenced until DNS returns the new address of the only voter.
    eventually "the cluster is healthy" in_pod status
    [[ $(in_pod config get --broker 1) == *west* ]] || fail "the upgrade did not change the rack"
    expect_records sasl_client
}

if [[ ${1:-} != --isolated ]]; then
    kubernetes_prepare "$logs"
    need kcat kcat
    need_kerberos
    work=$logs create_plugin
    isolation_run ci/packaging/check-chart.sh --isolated
fi
kubernetes_start "$logs"
work=$(mktemp -d -p "$PWD")
run_steps invalid_values define_monitoring_resources default_installation open_client_port upgrades \
    guide_installation create_secrets mount_plugin secure_installation clients upgrade_with_data
echo "ok: the chart installs and upgrades, and its pods serve internal and external clients"
