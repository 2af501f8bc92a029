package dev.seedlog.sim.testcluster;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.HeaderCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.driver.ClusterNode;
import dev.seedlog.sim.journal.CommittedRecords;
import dev.seedlog.sim.journal.Highlights;
import dev.seedlog.sim.journal.Journal;
import dev.seedlog.sim.journal.Journal.Kind;
import dev.seedlog.sim.journal.RecordRange;
import dev.seedlog.sim.oracle.deadline.RecordEvents;
import dev.seedlog.sim.oracle.replica.ReplicaWatch;
import dev.seedlog.sim.report.Line;
import dev.seedlog.sim.report.MemberNames;
import dev.seedlog.sim.report.RecordEvent;
import dev.seedlog.sim.report.TimedEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records one test's events and committed records. The brokers' event loops add to the history, and API calls read it.
 * A record is copied before its producer gets the acknowledgement, so checks see it even if its broker is then killed.
 */
final class TestHistory {

    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 4;
    /** The approximate heap usage of a copied record, or of a header, apart from its data. */
    private static final int OVERHEAD_BYTES = 400;

    private final long startNanos = System.nanoTime();
    private final Supplier<MetadataImage> metadata;
    private final MemberNames memberNames = new MemberNames();
    private final Journal journal;
    private final RecordEvents recordEvents = new RecordEvents(this::onEvent, new RecordEvents.RecordObserver() {
    });
    private final Map<Map.Entry<Uuid, TopicPartition>, LogTail> tails = new HashMap<>();
    private long sizeBytes;
    /** Why some committed records were not copied, or null if all were. */
    private @Nullable String incompleteReason;

    TestHistory(Supplier<MetadataImage> metadata) {
        this.metadata = metadata;
        this.journal = new Journal(this::nowNanos, new CommittedRecords(metadata, this::nowNanos), memberNames, null);
    }

    static String nameOf(ClusterNode node) {
        return "broker-" + node.id();
    }

    private long nowNanos() {
        return System.nanoTime() - startNanos;
    }

    synchronized void add(String source, Kind kind, String text, @Nullable RecordRange records) {
        journal.add(source, kind, text, records);
    }

    void addFault(String source, String text) {
        add(source, Kind.TURNING_POINT, text, null);
    }

    synchronized void onEvent(String broker, Event event) {
        memberNames.learn(event);
        boolean isTurningPoint = Journal.isRebalance(event) || event instanceof CoordinatorEvent.TimedOut;
        journal.add(new TimedEvent(nowNanos(), broker, event), isTurningPoint ? Kind.TURNING_POINT
                : event instanceof RecordEvent.OffsetCommitted ? Kind.STEP : Kind.DETAIL);
    }

    synchronized void onHighWatermark(String broker, Uuid topicId, String directory, long highWatermark) {
        TopicPartition partition = ReplicaWatch.partition(directory);
        if (partition == null || incompleteReason != null || metadata.get().topics().topic(topicId) == null) {
            return;
        }
        try {
            tails.computeIfAbsent(Map.entry(topicId, partition), unseen -> new LogTail())
                    .read(Path.of(directory), highWatermark, batch -> copy(broker, topicId, partition, batch));
        } catch (IOException | BadBatchException e) {
            incompleteReason = "it failed to read " + directory + ": " + e;
        }
    }

    private void copy(String broker, Uuid topicId, TopicPartition partition, RecordBatch batch) {
        try (Codecs codecs = new Codecs(CodecInstances.fastest())) {
            RecordReader record = new RecordReader(codecs, RecordReader.DEFAULT_MAX_DECOMPRESSED_BYTES);
            for (record.wrap(batch); record.next();) {
                sizeBytes += OVERHEAD_BYTES + record.keyLength() + record.valueLength();
                for (HeaderCursor header = record.headers(); header.next();) {
                    sizeBytes += OVERHEAD_BYTES + header.keyLength() + header.valueLength();
                }
                if (sizeBytes > MAX_BYTES) {
                    incompleteReason = "they need more than " + (MAX_BYTES >> 20) + " MiB, a quarter of its heap. Write"
                            + " fewer records, or set a larger heap in SEEDLOG_OPTS, such as -Xmx8g";
                    return;
                }
                journal.records().committed(broker, topicId, partition, record);
                recordEvents.committed(broker, topicId, partition, record);
            }
        }
    }

    /**
     * Reads the committed records. The brokers cannot commit in the meantime.
     *
     * @throws AssertionError if the copy is incomplete, because any conclusion could then be wrong
     */
    synchronized <T extends @Nullable Object> T readRecords(Function<CommittedRecords, T> query) {
        if (incompleteReason != null) {
            throw new AssertionError("The test cluster cannot check the records, because " + incompleteReason + ".");
        }
        return query.apply(journal.records());
    }

    synchronized List<Line> allLines() {
        return journal.lines();
    }

    /** The events that best explain a failure message. */
    synchronized List<Line> highlights(String failure) {
        return new Highlights(journal, failure).lines();
    }
}
