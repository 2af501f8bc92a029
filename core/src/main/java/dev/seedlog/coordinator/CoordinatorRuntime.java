package dev.seedlog.coordinator;

import dev.seedlog.base.Uuid;
import dev.seedlog.machine.Command;
import dev.seedlog.machine.CoordinatorStateMachine;
import dev.seedlog.machine.ProducerIdAndEpoch;
import dev.seedlog.machine.RecordCodec;
import dev.seedlog.machine.Rejection;
import dev.seedlog.machine.Reply;
import dev.seedlog.machine.Requester;
import dev.seedlog.machine.StateMachineErrors;
import dev.seedlog.machine.UserBudget;
import dev.seedlog.metadata.MetadataDelta;
import dev.seedlog.metadata.MetadataImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.replica.LeadershipListener;
import dev.seedlog.replica.Replica;
import dev.seedlog.replica.leader.TransactionMarker;
import dev.seedlog.request.RequestContext;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the coordinators for an internal topic. Each partition that this shard leads has its own state machine. As in
 * Kafka, the hash of the coordinator key (a group id, a transactional id or a share partition) selects the partition.
 *
 * @param <T> the state machine's record type
 * @param <M> the state machine type
 */
public final class CoordinatorRuntime<T, M extends CoordinatorStateMachine<T>> implements LeadershipListener {

    /** The topic does not exist yet. */
    public static final int NO_PARTITION = -1;

    private final String topic;
    private final Supplier<MetadataImage> metadata;
    private final Supplier<M> machines;
    private final RecordCodec<T> codec;
    private final CoordinatorShard shard;
    private final CoordinatorLogSettings logs;
    private final CoordinatorLoader<T> loader;
    private final CommitWaits commitWaits;
    private final TreeMap<Integer, CoordinatorPartition<T, M>> led = new TreeMap<>();
    private @Nullable UserBudget budget;

    /**
     * @param topic the internal topic
     * @param metadata returns the latest metadata
     * @param machines creates an empty state machine
     * @param codec encodes the state machine's records
     */
    public CoordinatorRuntime(String topic, Supplier<MetadataImage> metadata, Supplier<M> machines,
            RecordCodec<T> codec, CoordinatorShard shard, CoordinatorLogSettings logs) {
        this.topic = topic;
        this.metadata = metadata;
        this.machines = machines;
        this.codec = codec;
        this.shard = shard;
        this.logs = logs;
        this.loader = new CoordinatorLoader<>(codec, shard.codecs(), logs.loadBytes());
        this.commitWaits = new CommitWaits(shard.env().clock()::nanoTime);
    }

    /** The partition of a key; {@link #NO_PARTITION} while the topic does not exist. */
    public int partitionFor(String key) {
        return partitionFor(metadata.get(), topic, key);
    }

    /** The partition of a key in an internal topic; {@link #NO_PARTITION} if the image does not have the topic. */
    public static int partitionFor(MetadataImage image, String topic, String key) {
        TopicImage found = image.topics().topic(topic);
        return found == null || found.partitionCount() == 0
                ? NO_PARTITION : partitionFor(key, found.partitionCount());
    }

    /** Tells a budget how many partitions this shard leads, from now on. */
    public void shareIn(UserBudget limit) {
        budget = limit;
    }

    /** Kafka's mapping: the absolute value of the hash modulo the number of partitions; 0 for the smallest int. */
    public static int partitionFor(String key, int partitions) {
        return Math.max(0, Math.abs(key.hashCode())) % partitions;
    }

    /**
     * Submits a command to the coordinator of a key. The error is NOT_COORDINATOR if another broker leads its
     * partition. A request can name many keys with large results, so the error is MESSAGE_TOO_LARGE once the request's
     * earlier results fill its response.
     */
    public <A> void submit(String key, Function<M, Command<T, A>> command, Reply<A> reply) {
        CoordinatorPartition<T, M> partition = findOrReject(key, reply);
        if (partition != null) {
            partition.submit(command, reply);
        }
    }

    private @Nullable CoordinatorPartition<T, M> findOrReject(String key, Reply<?> reply) {
        Requester requester = reply.requester();
        if (requester != null && requester.holdsTooMuch()) {
            reply.reject(new Rejection(ErrorCode.MESSAGE_TOO_LARGE, RequestContext.RESPONSE_FULL));
            return null;
        }
        CoordinatorPartition<T, M> partition = led.get(partitionFor(key));
        if (partition == null) {
            reply.reject(StateMachineErrors.COORDINATOR.notLeader());
        }
        return partition;
    }

    /**
     * Like {@link #submit}, for a read that must not miss a commit of a later coordinator. It costs a replicated
     * record.
     *
     * @param noOp a record without an effect
     */
    public <A> void submitLatestRead(String key, Function<M, Command<T, A>> command, T noOp, Reply<A> reply) {
        CoordinatorPartition<T, M> partition = findOrReject(key, reply);
        if (partition != null) {
            partition.submitLatestRead(command, noOp, reply);
        }
    }

    /** Like {@link #submit}, for records that take effect when the producer's transaction is committed. */
    public <A> void submitInTransaction(String key, ProducerIdAndEpoch producer,
            Function<M, Command<T, A>> command, Reply<A> reply) {
        CoordinatorPartition<T, M> partition = findOrReject(key, reply);
        if (partition != null) {
            partition.submitInTransaction(producer, command, reply);
        }
    }

    /** Ends a producer's transaction in a partition. The reply is sent when the marker is committed and applied. */
    public void endTransaction(int partition, TransactionMarker marker, Reply<ErrorCode> reply) {
        CoordinatorPartition<T, M> found = led.get(partition);
        if (found == null) {
            reply.reject(StateMachineErrors.COORDINATOR.notLeader());
        } else {
            found.endTransaction(marker, reply);
        }
    }

    /**
     * Submits a command to all coordinators on this shard.
     *
     * @param replies creates the reply for each
     */
    public <A> void submitToAll(Function<M, Command<T, A>> command, Supplier<Reply<A>> replies) {
        // An append can fail, which ends coordinators.
        List.copyOf(led.values()).forEach(partition -> partition.submit(command, replies.get()));
    }

    /**
     * Deletes the records that snapshots had already superseded at the time of the previous call. Intended for an
     * internal topic that is not compacted.
     *
     * @param firstNeededOffset returns the lowest offset that a state machine still needs
     */
    public void prune(Function<M, Command<T, Long>> firstNeededOffset) {
        List.copyOf(led.values()).forEach(partition -> partition.prune(firstNeededOffset));
    }

    /** Passes the number and the log start offset of each coordinator's partition to an action. */
    public void forEachLogStart(BiConsumer<Integer, Long> action) {
        led.forEach((number, partition) -> action.accept(number, partition.logStartOffset()));
    }

    /** Whether this shard coordinates a key, and the latest state, which may be uncommitted, meets a condition. */
    public boolean test(String key, Predicate<M> condition) {
        CoordinatorPartition<T, M> partition = led.get(partitionFor(key));
        return partition != null && condition.test(partition.machine());
    }

    /** Passes each coordinator's state machine to a read-only action, such as metrics reporting. */
    public void forEachMachine(Consumer<M> action) {
        led.values().forEach(partition -> action.accept(partition.machine()));
    }

    /**
     * Reports the coordinators of this shard: their states, and how long the current ones took to load.
     *
     * @param type such as {@code group-coordinator-metrics}
     */
    public void report(MetricReport report, String type) {
        CoordinatorCounts counts = new CoordinatorCounts();
        led.values().forEach(partition -> partition.addTo(counts));
        counts.report(report, type);
        commitWaits.report(report, type);
        shard.failures().report(report);
    }

    /** Applies metadata changes: the coordinators delete the state of deleted topics. */
    public void onMetadata(MetadataDelta delta) {
        SortedSet<String> deleted = new TreeSet<>();
        for (Uuid removed : delta.removedTopics()) {
            TopicImage before = delta.before().topics().topic(removed);
            if (before != null && !before.name().equals(topic)) {
                deleted.add(before.name());
            }
        }
        if (!deleted.isEmpty()) {
            List.copyOf(led.values()).forEach(partition -> partition.topicsDeleted(deleted));
        }
    }

    @Override
    public void onLeading(Replica replica) {
        if (replica.topic().equals(topic)) {
            CoordinatorLog<T> log =
                    new CoordinatorLog<>(replica.requireLeader(), codec, shard.env().clock(), shard.codecs(),
                            logs.compression(), commitWaits);
            led.put(replica.partition(),
                    new CoordinatorPartition<>(shard, replica.requireLeader(), metadata, machines.get(),
                            log, loader, logs.commitTimeoutNanos()));
            countLed();
        }
    }

    @Override
    public void onHighWatermark(Replica replica) {
        CoordinatorPartition<T, M> partition = replica.topic().equals(topic) ? led.get(replica.partition()) : null;
        if (partition != null) {
            partition.highWatermarkMoved();
        }
    }

    @Override
    public void onEnded(Replica replica) {
        CoordinatorPartition<T, M> partition = replica.topic().equals(topic) ? led.remove(replica.partition()) : null;
        if (partition != null) {
            partition.end();
            countLed();
        }
    }

    private void countLed() {
        if (budget != null) {
            budget.leads(led.size());
        }
    }
}
