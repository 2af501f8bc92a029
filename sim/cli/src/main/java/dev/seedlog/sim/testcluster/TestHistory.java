package dev.seedlog.sim.testcluster;

import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.env.event.CoordinatorEvent;
import dev.seedlog.env.event.Event;
import dev.seedlog.env.event.Subject;
import dev.seedlog.metadata.LeaderRecoveryState;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.change.MetadataChange;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.CodecInstances;
import dev.seedlog.record.Codecs;
import dev.seedlog.record.HeaderCursor;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.record.RecordReader;
import dev.seedlog.sim.driver.ClusterNode;
import dev.seedlog.sim.journal.CommittedRecord;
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
import dev.seedlog.txn.TransactionState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records one test's events and committed records. The brokers' event loops add to the history, and API calls read it.
 * A record is copied as soon as it is committed, so checks see it even if its broker is then killed.
 */
final class TestHistory {

    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 4;
    /** The approximate heap usage of a copied record, or of a header, apart from its data. */
    private static final int OVERHEAD_BYTES = 400;
    /** The events after the last highlight, which show how the application reacted. */
    private static final int LATER_LINES = 3;

    private final long startNanos = System.nanoTime();
    private final long startEpochMicros = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    private final Supplier<MetadataImage> metadata;
    private final MemberNames memberNames = new MemberNames();
    private final Journal journal;
    private final RecordEvents recordEvents = new RecordEvents(this::onEvent, new RecordEvents.RecordObserver() {
    });
    private final Map<Map.Entry<Uuid, TopicPartition>, LogTail> tails = new HashMap<>();
    /** The last offset that was acknowledged to a client, by partition, while that record is not committed yet. */
    private final Map<TopicPartition, Long> unreplicated = new HashMap<>();
    /** The transactions that are committed, but whose markers are still being written. */
    private final Set<Subject> committing = new HashSet<>();
    /** The last offset that each group tried to commit for each partition. */
    private final Map<Map.Entry<String, TopicPartition>, Long> commits = new HashMap<>();
    /** How the last pipeline check of each topic identified its records. */
    private final Map<String, Function<CommittedRecord, @Nullable Object>> recordIds = new ConcurrentHashMap<>();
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

    long nowNanos() {
        return System.nanoTime() - startNanos;
    }

    synchronized void add(String source, Kind kind, String text, @Nullable RecordRange records) {
        journal.add(source, kind, text, records);
    }

    /** Adds an event with its wall-clock time. A time outside the test is moved to the test's start, or to now. */
    synchronized void addPast(long epochMicros, String source, Kind kind, String text) {
        long nanos = TimeUnit.MICROSECONDS.toNanos(Math.max(epochMicros, startEpochMicros) - startEpochMicros);
        journal.addPast(Math.min(nanos, nowNanos()), source, kind, text);
    }

    void addFault(String source, String text) {
        add(source, Kind.TURNING_POINT, text, null);
    }

    synchronized void onEvent(String broker, Event event) {
        memberNames.learn(event);
        if (event instanceof RecordEvent.Transition transition) {
            committing.remove(transition.subject());
            if (transition.state() == TransactionState.PREPARE_COMMIT) {
                committing.add(transition.subject());
            }
        } else if (event instanceof MetadataChange.OfPartition change
                && change.is().recovery() == LeaderRecoveryState.RECOVERING) {
            incompleteReason = "an unclean leader election may have removed records from " + change.partition();
        }
        boolean isTurningPoint = Journal.isRebalance(event) || event instanceof CoordinatorEvent.TimedOut;
        Kind usual = event instanceof RecordEvent.OffsetCommitted ? Kind.STEP : Kind.DETAIL;
        journal.add(new TimedEvent(nowNanos(), broker, event), isTurningPoint ? Kind.TURNING_POINT : usual);
    }

    /** Returns the records that an offset commit covers for the first time, or null. */
    synchronized @Nullable RecordRange onCommit(String group, TopicPartition partition, long offset) {
        long previous = Objects.requireNonNullElse(commits.put(Map.entry(group, partition), offset), 0L);
        return offset > previous ? new RecordRange(partition, previous, offset - 1) : null;
    }

    synchronized void onAcknowledged(RecordRange records) {
        unreplicated.put(records.partition(), records.last());
    }

    /** Whether the copy has everything that clients were told about. EndTxn and {@code acks=1} respond earlier. */
    synchronized boolean isUpToDate() {
        tails.forEach((log, tail) -> unreplicated.computeIfPresent(log.getValue(),
                (partition, last) -> last < tail.nextOffset() ? null : last));
        return incompleteReason != null || (unreplicated.isEmpty() && committing.isEmpty());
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

    void setRecordIds(String topic, Function<CommittedRecord, @Nullable Object> ids) {
        recordIds.put(topic, ids);
    }

    /** Null if no pipeline check has read the topic. */
    @Nullable Function<CommittedRecord, @Nullable Object> recordIdsOf(String topic) {
        return recordIds.get(topic);
    }

    synchronized List<Journal.Entry> entries() {
        return journal.entries(kind -> true);
    }

    /** An event's text depends on the member names, which the brokers keep adding. */
    synchronized String textOf(Journal.Entry entry) {
        return entry.text().get();
    }

    synchronized long droppedCount() {
        return journal.droppedCount();
    }

    /** The time at which the record in a failure message was first touched; 0 if the message names no record. */
    synchronized long focusNanos(String failure) {
        return new Highlights(journal, failure).focusNanos().orElse(0L);
    }

    synchronized List<Line> allLines() {
        List<Line> lines = new ArrayList<>(journal.lines());
        if (journal.droppedCount() > 0) {
            lines.add(0, new Line(0, "", "(earlier events that were dropped: " + journal.droppedCount() + ")", 1));
        }
        return lines;
    }

    /** The events that best explain a failure message. */
    synchronized List<Line> highlights(String failure) {
        List<Line> lines = new ArrayList<>(new Highlights(journal, failure).lines());
        long lastNanos = lines.isEmpty() ? 0 : lines.getLast().nanos();
        List<Journal.Entry> later =
                journal.entries(kind -> kind != Kind.DETAIL).stream().filter(each -> each.nanos() > lastNanos).toList();
        later.stream().limit(LATER_LINES).forEach(entry -> lines.add(entry.line()));
        int omitted = journal.entries(kind -> true).size() - lines.size();
        if (omitted > 0) {
            lines.add(new Line(nowNanos(), "", "(other events in the full report: " + omitted + ")", 1));
        }
        return lines;
    }
}
