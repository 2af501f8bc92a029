package dev.seedlog.sim.oracle.replica;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.env.event.Subject;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.workload.history.ProtocolExcuse;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.RunSituation;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionRecordCodec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that each partition's transaction markers match the transaction coordinator's commit and abort decisions, in
 * the same order. When a broker has reached its limit on tracked producer ids, a marker may be written without a
 * producer id. Such a marker matches any one expected marker with the same outcome.
 */
final class MarkerCheck {

    static final String DECISIONS_TOPIC = "__transaction_state";

    private final TransactionRecordCodec codec = new TransactionRecordCodec();
    private final Map<Writer, List<Marker>> written = new LinkedHashMap<>();
    private final Map<Writer, List<Marker>> decided = new LinkedHashMap<>();
    /** The decided transactions whose markers may still be missing, by transactional id. */
    private final Map<String, Transaction> prepared = new LinkedHashMap<>();

    /** The outcomes of the markers without a producer: true for a commit. */
    private final Map<TopicPartition, List<Boolean>> withoutProducer = new LinkedHashMap<>();

    private record Writer(TopicPartition partition, long producerId) {
    }

    private record Marker(short producerEpoch, boolean isCommit) {
        String describe(Writer writer) {
            return (isCommit ? "commit" : "abort") + " marker of producer id " + writer.producerId + ", epoch "
                    + producerEpoch;
        }
    }

    /** Reads the next committed record of a transactional partition, or of the coordinator's topic. */
    void committed(TopicPartition partition, RecordReader record) {
        if (partition.topic().equals(DECISIONS_TOPIC)) {
            readDecision(codec.read(requireNonNull(record.key()), record.hasValue() ? record.value() : null));
        } else if (record.batch().isControl()) {
            boolean isCommit = ControlRecordType.of(record) == ControlRecordType.COMMIT;
            if (record.batch().hasProducerId()) {
                add(written, new Writer(partition, record.batch().producerId()),
                        new Marker(record.batch().producerEpoch(), isCommit));
            } else {
                withoutProducer.computeIfAbsent(partition, unseen -> new ArrayList<>()).add(isCommit);
            }
        }
    }

    private void readDecision(@Nullable TransactionRecord record) {
        if (record != null && record.value() != null) {
            Transaction transaction = new Transaction(record.transactionalId(), record.value());
            prepared.remove(record.transactionalId());
            if (transaction.state().isPrepared()) {
                prepared.put(record.transactionalId(), transaction);
                add(decided, transaction);
            }
        }
    }

    private static void add(Map<Writer, List<Marker>> markers, Transaction transaction) {
        transaction.partitions().forEach(partition -> add(markers, new Writer(partition, transaction.producer().id()),
                new Marker(transaction.producer().epoch(), transaction.isCommitted())));
    }

    /** Adds a marker unless it is repeated: a coordinator sends a marker until it gets the response. */
    private static void add(Map<Writer, List<Marker>> markers, Writer writer, Marker marker) {
        List<Marker> known = markers.computeIfAbsent(writer, unseen -> new ArrayList<>());
        if (known.isEmpty() || !known.getLast().equals(marker)) {
            known.add(marker);
        }
    }

    /** Compares all markers with the decisions, at the end of a run. A deleted topic may be missing any marker. */
    void check(Recorder recorder) {
        prepared.values().forEach(transaction -> add(written, transaction));
        Stream.concat(written.keySet().stream(), decided.keySet().stream()).distinct().forEach(writer -> {
            List<Marker> found = written.getOrDefault(writer, List.of());
            List<Marker> expected = decided.getOrDefault(writer, List.of());
            if (recorder.isTransactional(writer.partition.topic())) {
                boolean wasDeleted = recorder.wasDeleted(writer.partition.topic());
                recorder.reachedIf(RunSituation.TRANSACTIONAL_TOPIC_DELETED, wasDeleted);
                recorder.reachedIf(RunSituation.BOTH_MARKERS_DECIDED,
                        expected.stream().map(Marker::isCommit).distinct().count() > 1);
                BiConsumer<Marker, String> wrong = (marker, what) -> recorder.broken("wrong-marker",
                        Scope.of(Subject.of(writer.partition),
                                Subject.producer(writer.producerId, marker.producerEpoch)),
                        writer.partition + " " + what);
                if (recorder.excuses(ProtocolExcuse.DELETED_TOPIC, wasDeleted)) {
                    found.stream().filter(marker -> !expected.contains(marker)).findFirst()
                            .ifPresent(marker -> reportUndecided(writer, marker, wrong));
                } else {
                    compare(writer, found, expected, wrong);
                }
            }
        });
    }

    /**
     * Reports the first marker that differs from the expected ones. Each that is missing uses up a marker without a
     * producer.
     */
    private void compare(Writer writer, List<Marker> found, List<Marker> expected, BiConsumer<Marker, String> wrong) {
        List<Boolean> unused = withoutProducer.getOrDefault(writer.partition, new ArrayList<>());
        int matched = 0;
        for (Marker marker : expected) {
            if (matched < found.size() && found.get(matched).equals(marker)) {
                matched++;
            } else if (!unused.remove(Boolean.valueOf(marker.isCommit))) {
                wrong.accept(marker, "is missing the " + marker.describe(writer) + ", which its coordinator decided"
                        + (matched < found.size() ? "; instead it has the " + found.get(matched).describe(writer)
                                : ""));
                return;
            }
        }
        if (matched < found.size()) {
            reportUndecided(writer, found.get(matched), wrong);
        }
    }

    private static void reportUndecided(Writer writer, Marker marker, BiConsumer<Marker, String> wrong) {
        wrong.accept(marker, "has the " + marker.describe(writer) + ", which its coordinator did not decide");
    }
}
