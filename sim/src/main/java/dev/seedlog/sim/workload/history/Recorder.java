package dev.seedlog.sim.workload.history;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.HostPort;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.client.produce.ProducerSession;
import dev.seedlog.client.produce.ProducerSettings;
import dev.seedlog.env.event.Subject;
import dev.seedlog.histories.Excuse;
import dev.seedlog.histories.Extras;
import dev.seedlog.histories.F;
import dev.seedlog.histories.HistoryRecorder;
import dev.seedlog.histories.Invocation;
import dev.seedlog.histories.KeyProfile;
import dev.seedlog.histories.LaneGroup;
import dev.seedlog.histories.Op;
import dev.seedlog.histories.OpSink;
import dev.seedlog.histories.OpType;
import dev.seedlog.histories.OpValue;
import dev.seedlog.histories.ProducerProfile;
import dev.seedlog.histories.Seen;
import dev.seedlog.histories.SituationCounts;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.wire.ErrorCode;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records the operations of all clients as one history, and assigns numbers to partitions and producers. */
public final class Recorder {

    /** A violation that the operations do not show. The nemesis records it, so that the history is complete. */
    public static final F VIOLATION = F.of("violation");

    /** A partition's topic is about to be deleted. */
    public static final F DELETE_TOPIC = F.of("delete-topic");

    /** The number of a process grows by this much after an operation with an unknown outcome. */
    public static final int MAX_LANES = 10_000;

    private static final int PRODUCER_ID_BLOCK_SIZE = 1_000;

    /** Identifies a partition by topic id as well as by name, because a re-created topic keeps its name. */
    private record Partition(Uuid topicId, TopicPartition name) {
    }

    /**
     * A reading of a broker's monotonic clock.
     *
     * @param incarnation the sequence number of the broker's process
     */
    public record BrokerTime(int incarnation, long nanos) {
    }

    private final List<Op> ops = new ArrayList<>();
    private final HistoryRecorder history;
    private final LaneGroup admins;
    private final LongSupplier nowNanos;
    private boolean beyondBudget;
    private final Map<Partition, Integer> keys = new LinkedHashMap<>();
    private final Map<TopicPartition, Integer> present = new TreeMap<>();
    private final Map<String, KeyProfile.Cleanup> cleanups = new TreeMap<>();
    private final Set<String> transactional = new TreeSet<>();
    private final Set<String> deletedTopics = new TreeSet<>();
    private final Set<String> fullGroups = new TreeSet<>();
    private final Set<Long> discardedValues = new TreeSet<>();
    private final Map<Long, Integer> producerIds = new TreeMap<>();
    private final WorkCounts counts = new WorkCounts();
    private final SituationCounts situations = new SituationCounts();
    private final Map<Integer, Long> deletedBefore = new HashMap<>();
    private final Map<Partition, Long> logStartOffsets = new HashMap<>();
    private final Map<TopicPartition, Long> corruptUntilNanos = new TreeMap<>();
    private final Map<TopicPartition, Long> unreadableUntilNanos = new TreeMap<>();
    private final List<OpValue.Bounds> discarded = new ArrayList<>();
    private final List<OpValue.Bounds> discardedBatches = new ArrayList<>();
    private final Map<Integer, String> clientsByProcess = new HashMap<>();
    private Supplier<Optional<String>> runningClient = Optional::empty;
    private Function<String, Uuid> topicIds = name -> Uuid.ZERO;
    private OpSink entries = op -> {};
    private BiPredicate<HostPort, String> hasQuota = (broker, clientId) -> false;
    private ReadObserver reads = (partition, topicId, record) -> {};
    private final TransactionalIds transactionalIds = new TransactionalIds();
    private final ShareHistory shares = new ShareHistory(this);
    private @Nullable StoredRecords storedRecords;
    private Supplier<MetadataImage> metadata = () -> MetadataImage.EMPTY;
    private Function<HostPort, BrokerTime> brokerTimes = broker -> new BrokerTime(0, nowNanos());
    private int producers;
    private int replicas = 1;

    /**
     * @param nowNanos the clock
     * @param description describes the run
     */
    public Recorder(LongSupplier nowNanos, Extras description) {
        this.nowNanos = nowNanos;
        this.history = new HistoryRecorder(this::take, nowNanos, MAX_LANES);
        this.admins = history.laneGroup();
        history.begin(description);
    }

    private void take(Op unnamed) {
        String client = clientOf(unnamed);
        Op op = client == null ? unnamed : new Op(unnamed.index(), unnamed.timeNanos(), unnamed.process(),
                unnamed.type(), unnamed.f(), unnamed.value(), unnamed.extras().with(Extras.CLIENT, client));
        ops.add(op);
        counts.count(op);
        entries.accept(op);
    }

    /** A completion has the client of its invocation, because a killed client does not record it itself. */
    private @Nullable String clientOf(Op op) {
        if (op.isNemesis()) {
            return op.value() instanceof ProducerProfile ? runningClient.get().orElse(null) : null;
        }
        if (op.type() != OpType.INVOKE) {
            return clientsByProcess.remove(op.process());
        }
        runningClient.get().ifPresent(client -> clientsByProcess.put(op.process(), client));
        return clientsByProcess.get(op.process());
    }

    /** Sets the function that returns the name of the running client. Without it, entries have no names. */
    public Recorder withClientNames(Supplier<Optional<String>> running) {
        runningClient = running;
        return this;
    }

    /** Sets the replication factor of all partitions. */
    public Recorder withReplicas(int count) {
        replicas = count;
        return this;
    }

    /**
     * Sets the function that returns the current id of a topic, or zero if there is none or it is unknown. Clients may
     * have stale metadata of a deleted topic with the same name.
     */
    public Recorder withTopicIds(Function<String, Uuid> ids) {
        topicIds = ids;
        return this;
    }

    /** Sets the test of whether a broker has applied a quota for a client id. */
    public Recorder withQuotas(BiPredicate<HostPort, String> test) {
        hasQuota = test;
        return this;
    }

    /** Whether a broker has certainly applied a quota for a client id. */
    public boolean hasQuota(HostPort broker, String clientId) {
        return hasQuota.test(broker, clientId);
    }

    /** Sets the view of the replicas' logs. */
    public Recorder withStoredRecords(StoredRecords stored) {
        storedRecords = stored;
        return this;
    }

    /** The view of the replicas' logs; null in a real cluster. */
    public @Nullable StoredRecords storedRecords() {
        return storedRecords;
    }

    /** Sets the source of the latest committed metadata. */
    public Recorder withMetadata(Supplier<MetadataImage> committed) {
        metadata = committed;
        return this;
    }

    /** The latest committed metadata; empty in a real cluster. */
    public MetadataImage metadata() {
        return metadata.get();
    }

    /** Sets the function that reads a broker's clock. */
    public Recorder withBrokerTimes(Function<HostPort, BrokerTime> clocks) {
        brokerTimes = clocks;
        return this;
    }

    /** Reads a broker's clock. */
    public BrokerTime timeOf(HostPort broker) {
        return brokerTimes.apply(broker);
    }

    /** The time of the history. */
    public long nowNanos() {
        return nowNanos.getAsLong();
    }

    public TransactionalIds transactionalIds() {
        return transactionalIds;
    }

    public ShareHistory shares() {
        return shares;
    }

    /** Reports each record that a client reads to an observer. */
    public void observeReads(ReadObserver observer) {
        reads = observer;
    }

    /** Reports each subsequent entry to an observer. */
    public void observeEntries(OpSink observer) {
        entries = observer;
    }

    public ReadObserver reads() {
        return reads;
    }

    /** The recorder of operations. */
    public HistoryRecorder history() {
        return history;
    }

    /** The lanes of all operations other than sends and polls. */
    public LaneGroup admins() {
        return admins;
    }

    /** The history so far. It is complete after {@link #finish}. */
    public List<Op> ops() {
        return ops;
    }

    /** Ends the history. */
    public void finish() {
        shares.settle();
        history.finish();
    }

    /** The counts of operations. */
    public WorkCounts counts() {
        return counts;
    }

    /** Sets the cleanup policy of a topic. */
    public void cleanup(String topic, KeyProfile.Cleanup cleanup) {
        cleanups.put(topic, cleanup);
    }

    /** The cleanup policy of a topic of the workload. */
    private KeyProfile.Cleanup cleanupOf(String topic) {
        return requireNonNull(cleanups.get(topic));
    }

    /** Whether a topic belongs to the workload, and nothing removes its records. */
    public boolean keepsAllRecords(String topic) {
        return cleanups.get(topic) == KeyProfile.Cleanup.NONE;
    }

    /** Whether an administrator may turn the compaction of a topic off. */
    public boolean mayChangeCleanup(String topic) {
        return cleanups.get(topic) == KeyProfile.Cleanup.COMPACT_DELETE;
    }

    /** Marks a topic that transactions write to. All its consumers use {@code read_committed}. */
    public void transactional(String topic) {
        transactional.add(topic);
    }

    /** Whether transactions write to a topic. */
    public boolean isTransactional(String topic) {
        return transactional.contains(topic);
    }

    /** Records that the deletion of a topic is committed. */
    public void deleted(String topic) {
        deletedTopics.add(topic);
    }

    /** Whether a topic with this name was deleted during the run. */
    public boolean wasDeleted(String topic) {
        return deletedTopics.contains(topic);
    }

    /** Returns the number of a partition, and assigns one at the first call. */
    public int key(TopicPartition partition, Uuid topicId) {
        Partition whole = new Partition(topicId, partition);
        Integer known = keys.get(whole);
        if (known != null) {
            return known;
        }
        int key = keys.size();
        keys.put(whole, key);
        Uuid now = topicIds.apply(partition.topic());
        if (topicId.isZero() || now.isZero() || now.equals(topicId)) {
            present.put(partition, key);
        }
        history.nemesis(F.KEY_PROFILE, new KeyProfile(key, topicId.toString(), partition.toString(), replicas,
                cleanupOf(partition.topic()), false, transactional.contains(partition.topic()),
                transactional.contains(partition.topic())));
        return key;
    }

    /** The current id of a topic, for clients that do not show theirs; zero if it is unknown. */
    public Uuid topicId(String topic) {
        return topicIds.apply(topic);
    }

    /** The partitions of the current topics. */
    public List<TopicPartition> partitions() {
        return List.copyOf(present.keySet());
    }

    /** The number of a partition of the current topic with this name; null if it was not used yet. */
    public @Nullable Integer presentKey(TopicPartition partition) {
        return present.get(partition);
    }

    /** Assigns a number to a producer, and records its guarantees. */
    public int producer(ProducerSettings settings) {
        int number = ++producers;
        boolean ordered = settings.idempotent() || (settings.maxInFlight() == 1 && settings.acks() != 0);
        history.nemesis(F.PRODUCER_PROFILE,
                new ProducerProfile(number, settings.acks(), settings.idempotent(), ordered));
        return number;
    }

    /** Records that from now on, records acknowledged with acks=all may be lost. */
    public void beyondBudget() {
        if (excuses(ReplicaExcuse.BUDGET_EXCEEDED, !beyondBudget)) {
            beyondBudget = true;
            history.nemesis(F.BEYOND_BUDGET, OpValue.NIL);
        }
    }

    /** Whether records acknowledged with acks=all may be lost. */
    public boolean isBeyondBudget() {
        return beyondBudget;
    }

    /** Records a fault. The prefix indicates whether the fault is instantaneous, starting or ending. */
    public void fault(String name, String prefix) {
        history.nemesis(F.of(prefix + name), OpValue.NIL);
    }

    /** Records a fault of one node, such as {@code node-2}. */
    public void fault(String name, String prefix, String node) {
        history.nemesis(F.of(prefix + name), new OpValue.Free(node));
    }

    /** Records that all faults are over. */
    public void healed() {
        history.nemesis(F.HEAL, OpValue.NIL);
    }

    /** The largest offset in a DeleteRecords request for this partition; 0 without one. */
    public long deletedBefore(TopicPartition partition, Uuid topicId) {
        return deletedBefore.getOrDefault(keys.get(new Partition(topicId, partition)), 0L);
    }

    /** Records that a replica has deleted the records below an offset. */
    public void logStartRaised(TopicPartition partition, Uuid topicId, long offset) {
        logStartOffsets.merge(new Partition(topicId, partition), offset, Math::max);
    }

    /** Whether any replica has deleted the record at an offset. Real clusters hide their deletions. */
    public boolean isBelowLogStart(TopicPartition partition, Uuid topicId, long offset) {
        return offset < logStartOffsets.getOrDefault(new Partition(topicId, partition), 0L);
    }

    /** Records a DeleteRecords request, which removes the records below an offset. */
    public Invocation deletesRecords(int key, long before) {
        deletedBefore.merge(key, before, Math::max);
        return admins.invoke(F.DELETE_RECORDS, new OpValue.Bounds(key, before, -1), Extras.NONE);
    }

    /** Records that an operator discards a range of records. The end offset is exclusive. */
    public void discards(TopicPartition partition, long startOffset, long endOffset) {
        discard(partition, startOffset, endOffset, Extras.NONE);
    }

    /** Records that an operator runs {@code seedlog discard-corrupt} for a batch with these values. */
    public void discardsBatch(TopicPartition partition, long startOffset, long endOffset, List<Long> values) {
        discardedValues.addAll(values);
        discardedBatches.add(discard(partition, startOffset, endOffset, Extras.of(Extras.VALUES, values)));
    }

    private OpValue.Bounds discard(TopicPartition partition, long startOffset, long endOffset, Extras extras) {
        OpValue.Bounds range = new OpValue.Bounds(requireNonNull(presentKey(partition)), startOffset, endOffset);
        discarded.add(range);
        situations.excuseRecords(ReplicaExcuse.DISCARDED_RECORDS, endOffset - startOffset);
        history.nemesis(F.DISCARD_RECORDS, range, extras);
        return range;
    }

    /** Whether an operator has discarded a record with this value. */
    public boolean isDiscardedValue(long value) {
        return discardedValues.contains(value);
    }

    /** Whether an operator has discarded a record of this producer. */
    public boolean hasDiscardedValue(int producer) {
        return discardedValues.stream().anyMatch(value -> Values.producer(value) == producer);
    }

    /** Records that a broker has rejected a member of a group that may really have been full. */
    public void groupFull(String groupId) {
        fullGroups.add(groupId);
    }

    /** Whether an error has rejected a member of a group that may really have been full. */
    public boolean isGroupFull(String groupId, ErrorCode error) {
        return error == ErrorCode.GROUP_MAX_SIZE_REACHED && fullGroups.contains(groupId);
    }

    /** Records that a committed offset has expired. A concurrent commit may precede or follow the expiration. */
    public void offsetExpired(String group, TopicPartition partition) {
        Integer key = presentKey(partition);
        if (key != null) {
            admins.invoke(F.RESET_OFFSETS, new OpValue.Offsets(group, "", -1, List.of((long) key), List.of(-1L)),
                    Extras.NONE).info(Extras.NONE);
        }
    }

    /**
     * Records the highest log start offset that any replica of a partition has had.
     *
     * @param expiredBelow the offset below which {@code delete.retention.ms} may have elapsed
     */
    public void highestLogStart(TopicPartition partition, long offset, long expiredBelow) {
        history.nemesis(F.HIGHEST_LOG_START, new OpValue.Bounds(requireNonNull(presentKey(partition)), offset, -1),
                Extras.of(Extras.EXPIRED_BELOW, expiredBelow));
    }

    /** Whether a record may have been {@linkplain #discards discarded}. */
    public boolean isDiscarded(TopicPartition partition, long offset) {
        return contains(discarded, partition, offset);
    }

    /** Whether a record belongs to a {@linkplain #discardsBatch discarded batch}. */
    public boolean isInDiscardedBatch(TopicPartition partition, long offset) {
        return contains(discardedBatches, partition, offset);
    }

    private boolean contains(List<OpValue.Bounds> ranges, TopicPartition partition, long offset) {
        return ranges.stream().anyMatch(range -> Objects.equals(presentKey(partition), range.key())
                && range.start() <= offset && offset < range.end());
    }

    /** Checks that no other producer has had the same producer id. */
    public void session(int producer, ProducerSession session) {
        Integer other = producerIds.putIfAbsent(session.producerId(), producer);
        reachedIf(RunSituation.PRODUCER_ID_BLOCK_CHANGED,
                other == null && producerIds.size() > 1 && session.producerId() % PRODUCER_ID_BLOCK_SIZE == 0);
        if (other != null && other != producer) {
            broken("producer-id-reused", Scope.of(Subject.METADATA_LOG),
                    "producer id " + session.producerId() + " was given to producers " + other
                            + " and " + producer);
        }
    }

    /**
     * Counts a fenced transactional producer. Any other reason to stop is a violation.
     *
     * @param mayBeFenced whether another producer or a timeout explains it
     */
    public void stopped(String transactionalId, ErrorCode why, boolean mayBeFenced) {
        Set<ErrorCode> fenced = EnumSet.of(ErrorCode.PRODUCER_FENCED, ErrorCode.INVALID_PRODUCER_EPOCH,
                ErrorCode.INVALID_TXN_STATE);
        if (!fenced.contains(why)) {
            broken("transaction-rejected", Scope.of(Subject.transaction(transactionalId)),
                    "the producer with transactional id " + transactionalId + " was rejected with " + why);
        } else if (!mayBeFenced) {
            broken("fenced-wrongly", Scope.of(Subject.transaction(transactionalId)),
                    "the producer with transactional id " + transactionalId + " was fenced with " + why
                            + ", but no other producer had this id, and its transaction cannot have timed out");
        } else {
            counts.fenced();
        }
    }

    /** Extends the time in which clients may receive corrupt batches of a partition. */
    public void corruptAtLeastUntil(TopicPartition partition, long untilNanos) {
        corruptUntilNanos.merge(partition, untilNanos, Math::max);
    }

    /**
     * Records that a client has read corrupt data. This is a violation unless a fault may have corrupted the partition.
     */
    public void corrupt(TopicPartition partition, long position, String what) {
        if (!excuses(ProtocolExcuse.WARM_CORRUPTION,
                nowNanos.getAsLong() <= corruptUntilNanos.getOrDefault(partition, Long.MIN_VALUE))) {
            broken("corrupt", Scope.of(partition).at(position), partition + " at " + position + ": " + what);
        }
    }

    /** Extends the time in which fetches may fail, because the only copy of a batch in the partition is corrupt. */
    public void unreadableAtLeastUntil(TopicPartition partition, long untilNanos) {
        unreadableUntilNanos.merge(partition, untilNanos, Math::max);
    }

    /** Records that a fetch has failed with CORRUPT_MESSAGE, and reports a violation unless a fault explains that. */
    public void unreadable(TopicPartition partition, long position, String what) {
        if (!excuses(ProtocolExcuse.ONLY_COPY_CORRUPT,
                nowNanos.getAsLong() <= unreadableUntilNanos.getOrDefault(partition, Long.MIN_VALUE))) {
            corrupt(partition, position, what);
        }
    }

    /** Records a violation that operations do not show. */
    public void broken(String kind, Scope scope, String what) {
        history.nemesis(F.VIOLATION, new Seen(kind, what, scope.names(), scope.offset()));
    }

    /** Counts a situation that a check guards. */
    public void reached(RunSituation situation) {
        situations.add(situation, 1);
    }

    /** Counts a situation if its condition holds. */
    public void reachedIf(RunSituation situation, boolean isReached) {
        if (isReached) {
            reached(situation);
        }
    }

    /** Counts an excuse if it applies, and returns whether it applies. */
    public boolean excuses(Excuse excuse, boolean applies) {
        return situations.excuses(excuse, applies);
    }

    /** How often each situation was reached, and each excuse applied. */
    public SituationCounts situations() {
        return situations;
    }
}
