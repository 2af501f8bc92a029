package dev.seedlog.sim.report;

import dev.seedlog.histories.Extras;
import dev.seedlog.histories.KeyProfile;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.ProducerProfile;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Values;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Maps the numeric ids in an operation history to readable names for reports and the timeline viewer. The names come
 * from the history's profile entries.
 */
public final class HistoryNames implements OpSink {

    private final Map<Long, String> partitions = new HashMap<>();
    private final Map<Integer, String> clientsByProducer = new HashMap<>();

    /** The client of an entry. Without a name, a process is called after the first one of its lane. */
    public static String clientOf(Op op) {
        return op.extras().get(Extras.CLIENT) instanceof String name ? name
                : "process " + op.process() % Recorder.MAX_LANES;
    }

    @Override
    public void accept(Op op) {
        if (op.value() instanceof KeyProfile profile) {
            partitions.put((long) profile.key(), profile.topicPartition());
        } else if (op.value() instanceof ProducerProfile profile
                && op.extras().get(Extras.CLIENT) instanceof String client) {
            clientsByProducer.put(profile.producer(), client);
        }
    }

    /** The name of the partition with a key. */
    public String partition(long key) {
        return partitions.getOrDefault(key, "key " + key);
    }

    /** The clients that wrote values, as in {@code " (by producer-0)"}; empty if they are unknown. */
    String writersOf(LongStream values) {
        String clients =
                values.boxed().flatMap(value -> Stream.ofNullable(clientsByProducer.get(Values.producer(value))))
                        .distinct().collect(Collectors.joining(", "));
        return clients.isEmpty() ? "" : " (by " + clients + ")";
    }

    /** Abbreviates a text, and names the writer of each value in it. */
    String withWriters(String text) {
        return Abbreviations.apply(text, value -> Values.text(value) + writersOf(LongStream.of(value)));
    }
}
