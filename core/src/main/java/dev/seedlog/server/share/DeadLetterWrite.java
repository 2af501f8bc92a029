package dev.seedlog.server.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.MemoryRegion;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.HeapReservation;
import dev.seedlog.env.Timer;
import dev.seedlog.log.tier.TieredLog;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.record.BatchBuilder;
import dev.seedlog.record.BatchError;
import dev.seedlog.record.Compression;
import dev.seedlog.replica.fetch.ConsumerRead;
import dev.seedlog.server.quota.DeferredQuota;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.share.InFlightRecords;
import dev.seedlog.share.LockHolder;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes records that were rejected or delivered too many times to the share group's dead-letter topic (KIP-1191). The
 * records are first persisted in the ARCHIVING state, so a new leader repeats an unfinished write, and the topic
 * receives each record at least once.
 *
 * <p>An attempt starts when the {@link DeadLetterScheduler} and the lock holder's quota allow it. The attempt reserves
 * memory, fills one {@link DeadLetterBuffer} from the source log, and sends the buffer one batch at a time. A write
 * holds no reservation between attempts. The share partition starts another write for the offsets that did not fit.
 *
 * <p>Transient errors, such as a failover, are retried indefinitely. A batch that is rejected because of its content is
 * halved until the offending record is alone. That record is retried without its key and value, and then skipped. If
 * the topic cannot be used at all, the records are archived without being written, and the share group continues
 * consuming. The records remain in the source topic.
 */
final class DeadLetterWrite {

    private static final int TIMEOUT_MS = 10_000;
    private static final int MAX_READ_BYTES = 256 * 1_024;
    private static final long MIN_BACKOFF_NANOS = Nanos.ofMillis(20);
    private static final long MAX_BACKOFF_NANOS = Nanos.ofSeconds(2);
    /** The memory per byte of records, for the buffer and the growing batch that is built from it. */
    private static final long MEMORY_FACTOR = 3;
    /** Limits a batch to a fraction of the reservable memory, so that the same node can also receive the batch. */
    private static final int BATCHES_PER_POOL = 20;
    /** About a minute of retries. After that, the memory for a large record is assumed to stay unavailable. */
    private static final int MAX_SHORTAGES = 36;

    private final ShareContext context;
    private final BrokerShard shard;
    private final SharePartition partition;
    private final List<InFlightRecords.DeadLetters> letters;
    private final LockHolder holder;
    private final LongConsumer onArchivable;
    private final Timer attempts;
    private final HeapReservation memory;
    private long backoffNanos = MIN_BACKOFF_NANOS;
    /** The number of attempts that ran out of memory while copying. */
    private int shortages;
    /** The current attempt's records; null between attempts. */
    private @Nullable DeadLetterBuffer buffer;
    /** Null unless the buffer is being filled. */
    private @Nullable DeadLetterCopier copier;
    /** The size of the buffer while it is being sent; otherwise 0. */
    private long sendingBytes;
    /** The number of buffered records that were written or skipped. */
    private int doneCount;
    private boolean isCancelled;

    /**
     * Queues a write, which starts in a later event loop iteration.
     *
     * @param letters at least one range; all ranges have the same lock holder
     * @param onArchivable receives the last offset that no longer needs to be written
     */
    DeadLetterWrite(ShareContext context, SharePartition partition, List<InFlightRecords.DeadLetters> letters,
            LongConsumer onArchivable) {
        this.context = context;
        this.shard = context.shard();
        this.partition = partition;
        this.letters = letters;
        this.holder = letters.get(0).holder();
        this.onArchivable = onArchivable;
        memory = new HeapReservation(shard.env().shards());
        attempts = context.newTimer("dead letters", () -> context.deadLetters().add(this));
        attempts.startIn(0);
    }

    String user() {
        return holder.user();
    }

    /** A batch that is being sent keeps its reservation until its request completes. */
    void cancel() {
        isCancelled = true;
        attempts.stop();
        context.deadLetters().remove(this);
        if (sendingBytes == 0) {
            release();
        }
    }

    /** Starts an attempt. The caller must then call {@link #continueCopy}. */
    void start() {
        DeadLetterTopic topic = topic();
        String obstacle = topic.obstacle();
        TopicImage image = topic.image();
        DeferredQuota quota = quota();
        long delayNanos = quota == null ? 0 : quota.delayNanos();
        if (obstacle != null) {
            giveUp(obstacle);
        } else if (image == null) {
            create(topic.creation(TIMEOUT_MS));
        } else if (!requireNonNull(image.partition(targetIndex(image))).hasLeader()) {
            onError(ErrorCode.LEADER_NOT_AVAILABLE);
        } else if (delayNanos > 0) {
            // An administrator may raise the quota in the meantime.
            attempts.startIn(Math.min(delayNanos, MAX_BACKOFF_NANOS));
        } else {
            long maxBytes = Math.max(2L * DeadLetterBuffer.TARGET_BYTES, memory.maxBytes() / BATCHES_PER_POOL);
            buffer = new DeadLetterBuffer(partition.leader().log().partition(), partition.key().groupId(), letters,
                    (int) Math.min(topic.maxBatchBytes(), maxBytes));
            if (!tryReserve(0) || !tryRead(buffer)) {
                endAttempt();
            } else if (copier == null) {
                startSending();
            }
        }
    }

    private DeadLetterTopic topic() {
        return new DeadLetterTopic(partition.settings().deadLetterTopic(), context.settings().broker(), shard);
    }

    private int targetIndex(TopicImage topic) {
        return partition.key().id().partitionId() % topic.partitionCount();
    }

    private @Nullable DeferredQuota quota() {
        return shard.quotas().findDeferred(holder.principalName(), holder.clientId());
    }

    private void charge(long bytes, long work) {
        shard.turnBudget().spend(work);
        DeferredQuota quota = quota();
        if (quota != null) {
            quota.charge(bytes, work);
        }
    }

    private void create(CreateTopicsRequest request) {
        shard.brokers().send(shard.node().nodeId(), Api.CREATE_TOPICS, Api.CREATE_TOPICS.highestVersion(), request,
                CreateTopicsResponse::read, 2L * TIMEOUT_MS, reply(response -> {
                    ErrorCode error = ErrorCode.forCode(response.topics().get(0).errorCode());
                    if (error == ErrorCode.NONE || error == ErrorCode.TOPIC_ALREADY_EXISTS) {
                        endAttempt();
                    } else {
                        onError(error);
                    }
                }));
    }

    private boolean tryReserve(int sourceBytes) {
        return memory.tryRaiseTo(sourceBytes + MEMORY_FACTOR * DeadLetterBuffer.TARGET_BYTES,
                HeapReservation.Purpose.STORED_BATCH);
    }

    /** Reads the source batches if there is anything to copy. Returns false if they cannot be read now. */
    private boolean tryRead(DeadLetterBuffer target) {
        long firstOffset = target.nextOffset();
        target.addUpTo(
                partition.settings().copiesDeadLetters() ? TieredLog.of(partition.leader().log()).startOffset() - 1
                        : Long.MAX_VALUE);
        if (target.count() > 0) {
            return true;
        }
        ConsumerRead read = context.reader().readAt(partition.leader(), partition.deadLetterReader(),
                new ConsumerRead.Limits(firstOffset, MAX_READ_BYTES, true, 0), () -> true);
        int sourceBytes = read.batches().sizeBytes();
        if (isCancelled || read.batches().cold() || read.error() == ErrorCode.KAFKA_STORAGE_ERROR
                || (firstOffset >= partition.leader().highWatermark() && !partition.leader().isEndOffsetKnown())
                || !tryReserve(sourceBytes)) {
            read.release();
            return false;
        }
        charge(0, sourceBytes);
        try {
            if (read.batches().copied().region() instanceof MemoryRegion source) {
                copier = new DeadLetterCopier(shard.codecs().second(), source.bytes(), target, bytes -> memory
                        .tryRaiseTo(sourceBytes + MEMORY_FACTOR * bytes, HeapReservation.Purpose.REQUEST));
            }
            return !isCancelled;
        } catch (DiskException e) {
            return false;
        }
    }

    /** Copies records for one event loop iteration, and returns whether the copy needs another iteration. */
    boolean continueCopy() {
        DeadLetterCopier current = copier;
        if (current == null) {
            return false;
        }
        long workBefore = current.work();
        try {
            if (!current.advance(workBefore + shard.turnBudget().sliceWork())) {
                return true;
            }
        } catch (BadBatchException e) {
            // Records that were already copied are sent first, and the next write runs into the error again.
            if (requireNonNull(buffer).count() == 0 && !skipAfter(e.error(), current)) {
                endAttempt();
                return false;
            }
        } finally {
            charge(0, current.work() - workBefore);
        }
        startSending();
        return false;
    }

    /** Returns false if the copy should be retried instead. */
    private boolean skipAfter(BatchError error, DeadLetterCopier current) {
        if (error != BatchError.MEMORY_SHORT) {
            current.skipBatch();
        } else if (++shortages < MAX_SHORTAGES) {
            return false;
        }
        context.warn("Wrote a dead letter without a copy of its record: " + error, partition);
        return true;
    }

    private void startSending() {
        DeadLetterBuffer records = requireNonNull(buffer);
        releaseCopier();
        // If the first record was unreadable, its dead-letter record has no key or value.
        records.addUpTo(letters.get(0).firstOffset());
        records.trim();
        sendingBytes = records.sizeBytes();
        memory.lowerTo(MEMORY_FACTOR * sendingBytes);
        context.deadLetters().countSending(user(), sendingBytes);
        send(records.count());
    }

    /** Sends the next batch. The topic is checked again, because it may have been disabled since the last check. */
    private void send(int maxCount) {
        DeadLetterBuffer records = requireNonNull(buffer);
        TopicImage topic = topic().image();
        if (doneCount == records.count() || topic == null || topic().obstacle() != null) {
            endAttempt();
            return;
        }
        BatchBuilder builder = new BatchBuilder(shard.codecs()).begin(0, Compression.NONE);
        records.appendTo(builder, doneCount, maxCount, shard.env().clock().clusterMillis());
        int count = builder.recordCount();
        BufferSlice batch = builder.build();
        charge(batch.lengthBytes(), builder.work());
        int index = targetIndex(topic);
        ProduceRequest request = DeadLetterSender.request(topic, index, batch, TIMEOUT_MS);
        context.deadLetterSender().send(requireNonNull(topic.partition(index)).leader(), request, batch.lengthBytes(),
                reply(response -> onProduced(response, count)));
    }

    private void onProduced(ProduceResponse response, int count) {
        ErrorCode error = ErrorCode.forCode(response.responses().get(0).partitionResponses().get(0).errorCode());
        switch (error) {
            case NONE -> {
                context.metrics().deadLettersWritten(count);
                doneCount += count;
                send(2 * count);
            }
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE, INVALID_RECORD -> {
                context.metrics().deadLettersWritten(0);
                if (count == 1 && !requireNonNull(buffer).removeCopy(doneCount)) {
                    context.warn("Archived a record without a dead letter, because the dead-letter topic rejected it"
                            + " with " + error, partition);
                    doneCount++;
                }
                send(Math.max(1, count / 2));
            }
            default -> onError(error);
        }
    }

    private <A> Reply<A> reply(Consumer<A> onResponse) {
        return Reply.of(response -> {
            if (isCancelled) {
                release();
            } else {
                onResponse.accept(response);
            }
        }, rejection -> onError(ErrorCode.NETWORK_EXCEPTION));
    }

    /** Creating the topic fails with INVALID_REPLICATION_FACTOR while a necessary broker is shutting down. */
    private static boolean isTransient(ErrorCode error) {
        return error.isRetriable() || error == ErrorCode.INVALID_REPLICATION_FACTOR;
    }

    private void onError(ErrorCode error) {
        if (isCancelled) {
            release();
        } else if (!isTransient(error)) {
            giveUp("the write failed with " + error);
        } else {
            context.metrics().deadLettersWritten(0);
            if (backoffNanos == MAX_BACKOFF_NANOS) {
                context.warn("Records are waiting for their dead-letter topic: " + error, partition);
            }
            endAttempt();
        }
    }

    /** Completes the write if the attempt made progress, and otherwise schedules another attempt. */
    private void endAttempt() {
        DeadLetterBuffer records = buffer;
        release();
        if (doneCount > 0) {
            onArchivable.accept(requireNonNull(records).offset(doneCount - 1));
        } else if (!isCancelled) {
            attempts.startIn(backoffNanos);
            backoffNanos = Math.min(2 * backoffNanos, MAX_BACKOFF_NANOS);
        }
    }

    /** After a failed Produce request, records that were not buffered yet get their own attempt. */
    private void giveUp(String reason) {
        long lastOffset = buffer == null ? Long.MAX_VALUE : buffer.offset(buffer.count() - 1);
        release();
        context.metrics().deadLettersWritten(0);
        context.warn("Archived records without a dead letter. The dead-letter topic '"
                + partition.settings().deadLetterTopic() + "' cannot be used, because " + reason, partition);
        onArchivable.accept(lastOffset);
    }

    private void releaseCopier() {
        if (copier != null) {
            copier.release();
            copier = null;
        }
    }

    private void release() {
        releaseCopier();
        buffer = null;
        memory.lowerTo(0);
        context.deadLetters().countSending(user(), -sendingBytes);
        sendingBytes = 0;
    }
}
