#!/usr/bin/env bash
# Operates a plaintext cluster on a real Kubernetes node with caching DNS, under a workload whose history is checked.
# Prints how long each operation pauses Kafka's Java producer. Needs root, and the output of ci/packaging/oci-image.
#
#   ci/packaging/check-kubernetes.sh updates|failures|STEP
#
# Apart from installing Debian packages, the check leaves its host unchanged.
# The logs and debug bundles stay in target/kubernetes.
set -euo pipefail
cd "$(dirname "$0")/../.."
# shellcheck source=ci/lib/kubernetes.sh
source ci/lib/kubernetes.sh
# shellcheck source=ci/lib/cluster.sh
source ci/lib/cluster.sh

BOOTSTRAP=demo.default.svc.cluster.local:9092 PARTITIONS=6
[[ ${1:-} =~ ^[a-z_]+$ ]] || fail "usage: $0 updates|failures|STEP"
logs=$PWD/target/kubernetes/$1
if [[ ${2:-} != --isolated ]]; then
    kubernetes_prepare "$logs"
    ./mvnw -q -B -ntp -f ci/clients/kafka-tools/pom.xml dependency:build-classpath -Dmdep.outputFile="$logs/classpath"
    isolation_run ci/packaging/check-kubernetes.sh "$1" --isolated
fi
CHECK_LIBRARIES=$(<"$logs/classpath")
export SEEDLOG_CDS=off SEEDLOG_OPTS=-XX:TieredStopAtLevel=1

in_pod() { kubectl exec demo-1 -- seedlog "$@"; }
upgrade() { helm upgrade demo charts/seedlog --reuse-values "$@" >/dev/null; }
deployed_revision() { helm history demo -o json | jq '.[] | select(.status == "deployed").revision'; }
generation() { kubectl get statefulset demo -o 'jsonpath={.metadata.generation}'; }

# has_metric POD PATTERN
has_metric() { metrics_of "$1" | grep -E "^kafka_controller_kafkacontroller_$2(\.0)?$"; }

# kill_node POD: only this check's processes are visible, because it has its own PID namespace
kill_node() {
    local environment
    environment=$(pgrep -x java | sed 's|.*|/proc/&/environ|' | xargs grep -lzx "POD_NAME=$1")
    kill -KILL "${environment//[^0-9]/}"
}

report_pause() {
    local seconds
    echo pause >&"${writers[1]}"
    read -r -t 150 seconds <&"${writers[0]}" || fail "writes did not resume after: $1"
    [[ $seconds =~ ^[0-9.]+$ ]] || fail "the writers printed: $seconds"
    echo "longest write pause: $seconds s ($1)"
}

install_cluster() {
    cat >values.yaml <<END
image: {repository: example.org/seedlog}
resources: {requests: {cpu: 250m, memory: 1Gi}, limits: {memory: 1Gi}}
env: [{name: SEEDLOG_OPTS, value: "$SEEDLOG_OPTS"}]
config:
  seedlog.shards: 4
  log.dirs: /var/lib/kafka/data/logs,/var/lib/kafka/data/more-logs
  leader.imbalance.check.interval.seconds: 20
  seedlog.balancer.max.disk.percent: 100
END
    helm install demo charts/seedlog --values values.yaml
    for pod in demo-{0,1,2}; do await_pod $pod; done
    in_pod topic create sequences -p $PARTITIONS
    in_pod topic create idle -p 100
    bin/seedlog workload --bootstrap $BOOTSTRAP --seed 1 --for 30m --stop-file stop &>"$logs/workload.log" &
    workload=$!
    coproc writers {
        cd "$CHECKOUT" && exec_cluster_check WritePauseCheck "$logs" $BOOTSTRAP sequences $PARTITIONS
    } 2>"$logs/writers.log"
    writers_process=$!
    await_rollout
    report_pause 'client startup'
}

# Reads the metadata log, because polling could miss a brief change.
expect_minimum_isr() {
    local volume
    volume=/var/lib/volumes/$(kubectl get pvc data-demo-0 -o 'jsonpath={.spec.volumeName}')
    java -XX:TieredStopAtLevel=1 -cp "$CHECK_LIBRARIES" org.apache.kafka.tools.DumpLogSegments \
        --cluster-metadata-decoder --files "$volume/logs/__cluster_metadata-0/00000000000000000000.log" \
        | sed -n 's/.* payload: //p' >"$logs/metadata.json"
    jq -se 'map(.data) | (map(select(.name == "sequences"))[0].topicId) as $topic
        | map(select(.topicId == $topic and .isr) | .isr | length) | min == 2' "$logs/metadata.json" \
        || fail "the smallest ISR did not have two replicas"
}

roll() {
    follow_guide 'Upgrade or restart the cluster'
    eventually "the leaders are balanced" has_metric demo-1 'preferredreplicaimbalancecount 0'
    report_pause 'rolling update'
    expect_minimum_isr
}

# On an overloaded host, this step proves little, because the DNS cache expires before a pod has started.
roll_without_delay() {
    upgrade --set 'minReadySeconds=0,config.log\.retention\.hours=101'
    await_rollout
    report_pause 'rolling update with minReadySeconds=0'
    expect_minimum_isr
}

bad_setting() {
    local before good setting='config.num\.partitions=three'
    before=$(generation) good=$(deployed_revision)
    rejected "Invalid value 'three'" upgrade --set "$setting"
    [[ $(generation) == "$before" ]] || fail "the rejected upgrade changed the StatefulSet"

    upgrade --set "$setting" --no-hooks
    eventually "the updated pod fails" pod_has_logged demo-2 "Invalid value 'three'"
    kill_node demo-0
    kubectl wait pod/demo-0 --for 'jsonpath={.status.containerStatuses[0].restartCount}=1' --timeout 1m
    await_pod demo-0
    helm rollback demo "$good"
    await_rollout
    report_pause 'two pods down'
}

kill_controller() {
    local pod
    pod=demo-$(in_pod status --json | jq .active_controller)
    kill_node "$pod"
    kubectl delete pod "$pod"
    await_pod "$pod"
    report_pause "the active controller's pod is killed and deleted"
}

lose_volume() {
    follow_guide 'Replace a volume'
    report_pause 'a volume is replaced'
}

evict() {
    kubectl create --raw "/api/v1/namespaces/default/pods/$1/eviction" -f - \
        <<<"{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}"
}

evictions() {
    kubectl cordon node1
    eventually "the first eviction is allowed" evict demo-2
    rejected 'disruption budget' evict demo-0
    eventually "the pending pod counts as fenced" has_metric demo-1 'fencedbrokercount 1'
    in_pod debug bundle -o - >"$logs/pending-pod.zip"
    kubectl uncordon node1
    eventually "the second eviction is allowed" evict demo-0
    kubectl wait pod/demo-0 --for condition=Ready=false --timeout 2m
    eventually "the evicted pod is replaced" await_pod demo-0
    report_pause 'two evictions'
}

scale() {
    follow_guide 'Add a broker'
    rejected 'would remove broker 3' helm rollback demo
    helm rollback demo "$(deployed_revision)"
    rejected 'would remove broker 3' upgrade --set brokers=0
    expect statefulset/demo '.spec.replicas == 4'
    follow_guide 'Remove a broker'
    kubectl wait pod/demo-3 --for delete --timeout 2m
    report_pause 'scaling up and down'
}

verify_records() {
    eventually "the cluster is healthy" in_pod status
    touch stop
    echo verify >&"${writers[1]}"
    wait "$writers_process" || fail "$(tail "$logs/writers.log")"
    wait "$workload" || fail "$(tail "$logs/workload.log")"
    tail -n 3 "$logs/workload.log"
}

case $1 in
    updates) steps=(roll roll_without_delay bad_setting) ;;
    failures) steps=(kill_controller lose_volume evictions scale) ;;
    *) steps=("$1") ;;
esac
kubernetes_start "$logs"
run_steps install_cluster "${steps[@]}" verify_records
echo "ok: no acknowledged record was lost, duplicated or reordered"
