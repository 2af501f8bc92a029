package dev.seedlog.wire.extension;

import dev.seedlog.wire.message.DescribeLogDirsResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a broker, or one of its shards, reports to {@code seedlog status}. Transmitted in a {@link BrokerStatusField}.
 *
 * @param quarantinedBytes the size of the quarantined data; -1 if unknown
 * @param authenticationFailures why the broker failed to authenticate to other nodes, by address
 * @param problems the current faults that make the broker unhealthy, each as a phrase that can follow "broker 1"
 * @param warnings what an operator should know about a healthy broker, such as a past loss, blocked retention or a
 *     budget that is nearly full
 * @param directories the online log directories, with one entry per shard and directory
 * @param quarantinedLogs the largest quarantined logs of reassigned replicas, and why they are kept
 * @param replicas the states of the replicas that are neither intact leaders nor in-sync followers
 */
public record BrokerStatus(long quarantinedBytes, Map<String, String> authenticationFailures, StoreStatus store,
        List<String> problems, List<String> warnings,
        List<BrokerStatusField.DirectoryEntry> directories,
        List<BrokerStatusField.QuarantinedLogEntry> quarantinedLogs, List<BrokerStatusField.ReplicaEntry> replicas) {

    /** The status of a broker that reports none, such as an Apache Kafka broker. */
    public static final BrokerStatus UNKNOWN =
            new BrokerStatus(-1, Collections.emptyMap(), StoreStatus.NONE, List.of(), List.of(), List.of(), List.of(),
                    List.of());

    /** The status of a broker whose field has another layout. Such a broker must not pass for healthy. */
    public static final BrokerStatus UNREADABLE = new BrokerStatus(-1, Collections.emptyMap(), StoreStatus.NONE,
            List.of("has an unknown state, because this release cannot read its status; run the broker's release of"
                    + " this command"),
            List.of(), List.of(), List.of(), List.of());

    /** The status in a response; {@link #UNKNOWN} if the field is absent, and {@link #UNREADABLE} if malformed. */
    public static BrokerStatus in(DescribeLogDirsResponse response) {
        BrokerStatusField field = BrokerStatusField.in(response);
        if (field == null) {
            return BrokerStatusField.isIn(response) ? UNREADABLE : UNKNOWN;
        }
        Map<String, String> failures = new TreeMap<>();
        field.authenticationFailures().forEach(each -> failures.put(each.address(), each.reason()));
        return new BrokerStatus(field.quarantinedBytes(), failures, new StoreStatus(field.storeUrl(),
                field.storeProblem(), field.adoptionCode(), field.failingPartitions(), field.partitionProblems()),
                field.problems(), field.warnings(), field.directories(), field.quarantinedLogs(),
                field.replicas());
    }

    /** The field with this status. */
    public BrokerStatusField toField() {
        return new BrokerStatusField(quarantinedBytes, store.url(), store.problem(), store.adoptionCode(),
                store.failingPartitions(), store.partitionProblems(), problems, warnings,
                authenticationFailures.entrySet().stream()
                        .map(each -> new BrokerStatusField.AuthenticationFailureEntry(each.getKey(), each.getValue()))
                        .toList(),
                directories, quarantinedLogs, replicas);
    }

    /** Combines the statuses of two shards. */
    public BrokerStatus plus(BrokerStatus other) {
        Map<String, String> failures = new TreeMap<>(authenticationFailures);
        failures.putAll(other.authenticationFailures);
        return new BrokerStatus(quarantinedBytes + other.quarantinedBytes, failures, store.plus(other.store),
                Stream.concat(problems.stream(), other.problems.stream()).distinct().toList(),
                Stream.concat(warnings.stream(), other.warnings.stream()).distinct().toList(),
                Stream.concat(directories.stream(), other.directories.stream()).toList(),
                Stream.concat(quarantinedLogs.stream(), other.quarantinedLogs.stream()).toList(),
                Stream.concat(replicas.stream(), other.replicas.stream()).toList());
    }
}
