package dev.seedlog.cli.admin;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.json.JsonObject;
import dev.seedlog.cli.client.Cell;
import dev.seedlog.replica.ReplicaState;
import dev.seedlog.wire.extension.BrokerStatus;
import dev.seedlog.wire.extension.BrokerStatusField.ReplicaEntry;
import dev.seedlog.wire.message.MetadataResponse.MetadataResponsePartition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Explains unhealthy partitions: the state of each replica, and what the operator should do next. */
final class ReplicaDiagnosis {

    private static final String BROKER_DOWN = "broker-down";
    /** A broker that reports no states, such as a Kafka broker, has a replica that the metadata lists as offline. */
    private static final String OFFLINE = "offline";

    private final Set<Integer> liveBrokers;
    private final Map<Integer, Map<TopicPartition, ReplicaEntry>> reported = new TreeMap<>();

    /** Replicas with the same key share one next action. */
    private record Finding(int broker, String label, String action) {
    }

    /** @param statuses the status of each broker that responds */
    ReplicaDiagnosis(Map<Integer, BrokerStatus> statuses) {
        liveBrokers = statuses.keySet();
        statuses.forEach((broker, status) -> status.replicas().forEach(replica -> reported
                .computeIfAbsent(broker, unseen -> new TreeMap<>())
                .put(new TopicPartition(replica.topic(), replica.partition()), replica)));
    }

    private @Nullable ReplicaEntry entryOf(String topic, MetadataResponsePartition partition, int broker) {
        return reported.getOrDefault(broker, Map.of()).get(new TopicPartition(topic, partition.partitionIndex()));
    }

    /** The state that a replica's broker has reported; null if the replica is healthy or its state is unknown. */
    @Nullable ReplicaState reportedState(String topic, MetadataResponsePartition partition, int broker) {
        ReplicaEntry entry = entryOf(topic, partition, broker);
        return entry == null ? null : ReplicaState.ofLabel(entry.state());
    }

    private String labelOf(UnhealthyPartition unhealthy, int broker) {
        MetadataResponsePartition partition = unhealthy.state();
        ReplicaEntry entry = entryOf(unhealthy.topic(), partition, broker);
        if (!liveBrokers.contains(broker)) {
            return BROKER_DOWN;
        } else if (entry != null) {
            return entry.state();
        } else if (partition.offlineReplicas().containsInt(broker)) {
            return OFFLINE;
        } else if (partition.leaderId() == broker) {
            return ReplicaState.LEADER.label();
        }
        return (partition.isrNodes().containsInt(broker) ? ReplicaState.FOLLOWER : ReplicaState.OUT_OF_SYNC).label();
    }

    /**
     * The states of a partition's replicas, such as {@code 1:leader 2:broker-down}. In JSON, an object by broker id.
     */
    Cell statesOf(UnhealthyPartition partition) {
        JsonObject states = new JsonObject();
        StringJoiner text = new StringJoiner(" ");
        for (int broker : partition.state().replicaNodes()) {
            states.put(String.valueOf(broker), labelOf(partition, broker));
            text.add(broker + ":" + labelOf(partition, broker));
        }
        return new Cell(text.toString(), states);
    }

    /** One paragraph for each problem of each broker, in the order of the partitions. */
    List<String> nextActions(List<UnhealthyPartition> partitions) {
        Map<Finding, List<String>> findings = new LinkedHashMap<>();
        for (UnhealthyPartition partition : partitions) {
            String name = partition.topic() + "-" + partition.state().partitionIndex();
            for (int broker : partition.state().replicaNodes()) {
                String action = actionFor(partition, name, broker);
                if (action != null) {
                    findings.computeIfAbsent(new Finding(broker, labelOf(partition, broker), action),
                            unseen -> new ArrayList<>()).add(name);
                }
            }
        }
        List<String> paragraphs = new ArrayList<>();
        findings.forEach((finding, names) -> paragraphs.add("Broker " + finding.broker + ", " + finding.label + " ("
                + names.get(0) + (names.size() == 1 ? "" : " and " + (names.size() - 1) + " more") + "): "
                + finding.action));
        return paragraphs;
    }

    private @Nullable String actionFor(UnhealthyPartition partition, String name, int broker) {
        String label = labelOf(partition, broker);
        ReplicaState state = ReplicaState.ofLabel(label);
        if (label.equals(BROKER_DOWN)) {
            return "Start the broker, or check its connection to the controllers.";
        } else if (state == null) {
            return "The broker did not report a known reason. Check its log and its log directories.";
        }
        ReplicaEntry entry = entryOf(partition.topic(), partition.state(), broker);
        return ReplicaAdvice.of(state, partition.problem() == UnhealthyPartition.Problem.OFFLINE, name,
                entry == null ? "" : entry.path());
    }
}
