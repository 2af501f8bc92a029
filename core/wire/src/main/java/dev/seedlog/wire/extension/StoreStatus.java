package dev.seedlog.wire.extension;

import java.util.List;
import java.util.stream.Stream;

/**
 * The object store's status as seen by one broker. Part of the {@link BrokerStatus}.
 *
 * @param url the object store URL; empty if the broker has no object store
 * @param problem why the broker cannot write to the object store; empty if it can
 * @param adoptionCode the one-time code for {@code seedlog.remote.storage.adopt} that makes the cluster accept an
 *     object store that does not match the cluster metadata; empty if there is none
 * @param partitionProblems the errors of the first few failing partitions, each prefixed with the partition name and a
 *     colon
 */
public record StoreStatus(String url, String problem, String adoptionCode, int failingPartitions,
        List<String> partitionProblems) {
    /** The status of a broker without a store. */
    public static final StoreStatus NONE = new StoreStatus("", "", "", 0, List.of());

    private static final int MAX_PARTITIONS = 3;

    /** Keeps only the first problems of partitions. */
    public StoreStatus {
        partitionProblems = partitionProblems.stream().limit(MAX_PARTITIONS).toList();
    }

    /** The status of two shards together. */
    public StoreStatus plus(StoreStatus other) {
        StoreStatus worse = problem.isEmpty() ? other : this;
        return new StoreStatus(worse.url, worse.problem, worse.adoptionCode,
                failingPartitions + other.failingPartitions,
                Stream.concat(partitionProblems.stream(), other.partitionProblems.stream()).toList());
    }
}
