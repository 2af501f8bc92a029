package dev.seedlog.wire.extension;

import dev.seedlog.wire.message.DescribeLogDirsResponse;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The object store's status as seen by one broker. Transmitted in a {@link StoreStatusField}.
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
    private static final int FIXED_LINES = 4;

    /** Keeps only the first problems of partitions. */
    public StoreStatus {
        partitionProblems = partitionProblems.stream().limit(MAX_PARTITIONS).toList();
    }

    /** The status in a response; {@link #NONE} if it has no well-formed one. */
    public static StoreStatus in(DescribeLogDirsResponse response) {
        StoreStatusField field = StoreStatusField.in(response);
        List<String> lines = field == null ? List.of() : List.of(field.lines().split("\n", -1));
        return lines.size() < FIXED_LINES || !lines.get(3).matches("\\d{1,9}") ? NONE
                : new StoreStatus(lines.get(0), lines.get(1), lines.get(2), Integer.parseInt(lines.get(3)),
                        lines.subList(FIXED_LINES, lines.size()));
    }

    /** The field with this status. */
    public StoreStatusField toField() {
        return new StoreStatusField(Stream.concat(
                Stream.of(url, problem, adoptionCode, String.valueOf(failingPartitions)), partitionProblems.stream())
                .map(line -> line.replace('\n', ' ')).collect(Collectors.joining("\n")));
    }

    /** The status of two shards together. */
    public StoreStatus plus(StoreStatus other) {
        StoreStatus worse = problem.isEmpty() ? other : this;
        return new StoreStatus(worse.url, worse.problem, worse.adoptionCode,
                failingPartitions + other.failingPartitions,
                Stream.concat(partitionProblems.stream(), other.partitionProblems.stream()).toList());
    }
}
