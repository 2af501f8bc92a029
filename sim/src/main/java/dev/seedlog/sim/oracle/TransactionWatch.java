package dev.seedlog.sim.oracle;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.record.ControlRecordType;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.cluster.ReplicaLog;
import dev.seedlog.sim.workload.Recorder;
import dev.seedlog.simworld.SimDisk;
import dev.seedlog.txn.Transaction;
import dev.seedlog.txn.TransactionRecord;
import dev.seedlog.txn.TransactionRecordCodec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Checks the committed batches of transactions:
 * <ul>
 * <li>The last stable offset is the first offset of the open transactions, or the high watermark if there are none. So
 * it never decreases on one leader.
 * <li>Each partition has the markers that the coordinator has decided, as {@code __transaction_state} shows.
 * </ul>
 */
final class TransactionWatch {

    private static final String DECISIONS = "__transaction_state";

    private final Recorder recorder;
    private final TransactionRecordCodec codec = new TransactionRecordCodec();
    private final Map<TopicPartition, Long> endOffsets = new HashMap<>();
    private final Map<Writer, Outcomes> outcomes =
            new TreeMap<>(Comparator.comparing(Writer::partition).thenComparing(Writer::producerId));
    /** The first offsets of the open transactions of each partition, by producer id. */
    private final Map<TopicPartition, Map<Long, Long>> open = new HashMap<>();
    /** The decided transactions whose markers may still be missing, by transactional id. */
    private final Map<String, Transaction> prepared = new TreeMap<>();

    private record Writer(TopicPartition partition, long producerId) {
    }

    /** The outcomes of a writer's transactions, in order. */
    private record Outcomes(List<String> written, List<String> decided) {
    }

    TransactionWatch(Recorder recorder) {
        this.recorder = recorder;
    }

    /**
     * Reads the batches of a replica that are committed now.
     *
     * @param logStartOffset no transaction holds back the last stable offset below it
     */
    void committed(TopicPartition partition, SimDisk disk, String directory, long logStartOffset, long highWatermark,
                   long lastStableOffset) {
        boolean isTransactional = recorder.isTransactional(partition.topic());
        long from = endOffsets.getOrDefault(partition, 0L);
        if (highWatermark <= from || !isTransactional && !partition.topic().equals(DECISIONS)) {
            return;
        }
        endOffsets.put(partition, highWatermark);
        Map<Long, Long> firstOffsets = open.computeIfAbsent(partition, unseen -> new HashMap<>());
        ReplicaLog.forEachRecord(disk, directory, from, record -> {
            RecordBatch batch = record.batch();
            if (batch.nextOffset() > highWatermark) {
                return;
            }
            if (!isTransactional) {
                readDecision(record);
            } else if (batch.isControl()) {
                firstOffsets.remove(batch.producerId());
                add(outcomes(partition, batch.producerId()).written, batch.producerEpoch(),
                        ControlRecordType.of(record) == ControlRecordType.COMMIT);
            } else if (batch.isTransactional()) {
                firstOffsets.putIfAbsent(batch.producerId(), batch.baseOffset());
            }
        });
        long firstOpenOffset = firstOffsets.values().stream().reduce(highWatermark, Math::min);
        long expected = Math.min(highWatermark, Math.max(firstOpenOffset, logStartOffset));
        if (lastStableOffset != expected) {
            recorder.broken("wrong-stable-offset", directory + " has the last stable offset " + lastStableOffset
                    + " instead of " + expected + ", and the high watermark " + highWatermark);
        }
    }

    private void readDecision(RecordReader reader) {
        TransactionRecord record = codec.read(reader.key(), reader.hasValue() ? reader.value() : null);
        if (record != null && record.value() != null) {
            Transaction transaction = new Transaction(record.transactionalId(), record.value());
            prepared.remove(record.transactionalId());
            if (transaction.state().isPrepared()) {
                prepared.put(record.transactionalId(), transaction);
                add(transaction, Outcomes::decided);
            }
        }
    }

    private void add(Transaction transaction, Function<Outcomes, List<String>> list) {
        transaction.partitions().forEach(partition -> add(list.apply(outcomes(partition, transaction.producer().id())),
                transaction.producer().epoch(), transaction.isCommitted()));
    }

    /** Adds an outcome unless it is repeated: a coordinator sends a marker until it gets the response. */
    private static void add(List<String> known, short producerEpoch, boolean isCommitted) {
        String outcome = (isCommitted ? "commit" : "abort") + " in epoch " + producerEpoch;
        if (known.isEmpty() || !known.get(known.size() - 1).equals(outcome)) {
            known.add(outcome);
        }
    }

    private Outcomes outcomes(TopicPartition partition, long producerId) {
        return outcomes.computeIfAbsent(new Writer(partition, producerId),
                unseen -> new Outcomes(new ArrayList<>(), new ArrayList<>()));
    }

    /** Compares all markers with the decisions. */
    void checkMarkers() {
        prepared.values().forEach(transaction -> add(transaction, Outcomes::written));
        outcomes.forEach((writer, each) -> {
            if (open.containsKey(writer.partition) && !each.written.equals(each.decided)) {
                recorder.broken("wrong-marker", writer.partition + " has these markers of producer "
                        + writer.producerId + ": " + each.written + ", and its coordinator decided " + each.decided);
            }
        });
    }
}
