package dev.seedlog.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.seedlog.base.BufferSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A broker's view of its object store, in a tagged field of DescribeLogDirs. A response has the field only if the
 * request has it. Kafka ignores it. The value is UTF-8, with a line for each text.
 *
 * @param url empty if the broker has no store
 * @param problem the reason why the broker cannot write to the store; otherwise empty
 * @param adoptionCode the value of {@code seedlog.remote.storage.adopt} that ends the problem; otherwise empty
 * @param partitionProblems the problems of the first failing partitions, each after its name and a colon
 */
public record StoreStatus(String url, String problem, String adoptionCode, int failingPartitions,
        List<String> partitionProblems) {
    /** The status of a broker without a store, and the value in a request. */
    public static final StoreStatus NONE = new StoreStatus("", "", "", 0, List.of());

    /** The next one after {@link RejectedLoginsField}. */
    private static final int TAG = 10_002;
    private static final int MAX_PARTITIONS = 3;
    private static final int FIXED_LINES = 4;

    /** Keeps only the first problems of partitions. */
    public StoreStatus {
        partitionProblems = partitionProblems.stream().limit(MAX_PARTITIONS).toList();
    }

    /** Whether the tagged fields of a message have this one. */
    public static boolean isIn(List<UnknownTaggedField> fields) {
        return fields.stream().anyMatch(field -> field.tag() == TAG);
    }

    /** The status in the tagged fields of a response; {@link #NONE} if they have no well-formed one. */
    public static StoreStatus in(List<UnknownTaggedField> fields) {
        return fields.stream().filter(field -> field.tag() == TAG)
                .map(field -> List.of(new String(field.data().toByteArray(), UTF_8).split("\n", -1)))
                .filter(lines -> lines.size() >= FIXED_LINES && lines.get(3).matches("\\d{1,9}"))
                .map(lines -> new StoreStatus(lines.get(0), lines.get(1), lines.get(2), Integer.parseInt(lines.get(3)),
                        lines.subList(FIXED_LINES, lines.size())))
                .findFirst().orElse(NONE);
    }

    /** The tagged fields of a message: those with lower tags, and then this one. */
    public List<UnknownTaggedField> appendTo(List<UnknownTaggedField> lower) {
        String lines = Stream.concat(Stream.of(url, problem, adoptionCode, String.valueOf(failingPartitions)),
                partitionProblems.stream()).map(line -> line.replace('\n', ' ')).collect(Collectors.joining("\n"));
        List<UnknownTaggedField> fields = new ArrayList<>(lower);
        fields.add(new UnknownTaggedField(TAG, BufferSlice.of(lines.getBytes(UTF_8))));
        return fields;
    }

    /** The status of two shards together. */
    public StoreStatus plus(StoreStatus other) {
        StoreStatus worse = problem.isEmpty() ? other : this;
        return new StoreStatus(worse.url, worse.problem, worse.adoptionCode,
                failingPartitions + other.failingPartitions,
                Stream.concat(partitionProblems.stream(), other.partitionProblems.stream()).toList());
    }
}
