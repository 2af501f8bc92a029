package dev.seedlog.server.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.MemoryRegion;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.DiskException;
import dev.seedlog.env.Timer;
import dev.seedlog.machine.Reply;
import dev.seedlog.metadata.PartitionImage;
import dev.seedlog.metadata.TopicImage;
import dev.seedlog.record.BadBatchException;
import dev.seedlog.replica.fetch.ConsumerRead;
import dev.seedlog.server.service.BrokerShard;
import dev.seedlog.share.InFlightRecords;
import dev.seedlog.wire.Api;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.CreateTopicsRequest;
import dev.seedlog.wire.message.CreateTopicsResponse;
import dev.seedlog.wire.message.ProduceRequest;
import dev.seedlog.wire.message.ProduceResponse;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Writes one batch of records that were rejected or delivered too many times to the share group's dead-letter topic
 * (KIP-1191). The records are first persisted in the ARCHIVING state, so a new leader repeats an unfinished write, and
 * the topic receives each record at least once.
 *
 * <p>Transient errors, such as a failover, are retried indefinitely. After any other error, the records are archived
 * without being written to the dead-letter topic, and the share group continues consuming. The records remain in the
 * source topic.
 */
final class DeadLetterWrite {

    private static final int TIMEOUT_MS = 10_000;
    private static final int MAX_READ_BYTES = 256 * 1_024;
    private static final long MIN_BACKOFF_NANOS = Nanos.ofMillis(20);
    private static final long MAX_BACKOFF_NANOS = Nanos.ofSeconds(2);
    private static final short FIRST_VERSION_WITH_TOPIC_IDS = 13;

    private final ShareContext context;
    private final BrokerShard shard;
    private final SharePartition partition;
    private final InFlightRecords.DeadLetters letters;
    private final LongConsumer onArchivable;
    private final Timer attempts;
    private long backoffNanos = MIN_BACKOFF_NANOS;
    private int sizeBytes;
    private boolean isCancelled;

    /**
     * Starts the write in the next event loop iteration. {@code onArchivable} receives the last offset that no longer
     * needs to be written.
     */
    DeadLetterWrite(ShareContext context, SharePartition partition, InFlightRecords.DeadLetters letters,
            LongConsumer onArchivable) {
        this.context = context;
        this.shard = context.shard();
        this.partition = partition;
        this.letters = letters;
        this.onArchivable = onArchivable;
        attempts = context.newTimer("dead letters", this::attempt);
        attempts.startIn(0);
    }

    void cancel() {
        isCancelled = true;
        attempts.stop();
    }

    /** The size of the batch on its way. */
    int sizeBytes() {
        return sizeBytes;
    }

    private void attempt() {
        DeadLetterTopic topic =
                new DeadLetterTopic(partition.settings().deadLetterTopic(), context.settings().broker(), shard);
        String obstacle = topic.obstacle();
        TopicImage image = topic.image();
        if (obstacle != null) {
            giveUp(obstacle);
        } else if (image == null) {
            create(topic.creation(TIMEOUT_MS));
        } else if (shard.turnBudget().isSpent()) {
            attempts.startIn(0);
        } else {
            produce(image, topic.maxBatchBytes());
        }
    }

    private void create(CreateTopicsRequest request) {
        shard.brokers().send(shard.node().nodeId(), Api.CREATE_TOPICS, Api.CREATE_TOPICS.highestVersion(), request,
                CreateTopicsResponse::read, 2L * TIMEOUT_MS, reply(response -> {
                    ErrorCode error = ErrorCode.forCode(response.topics().get(0).errorCode());
                    if (error == ErrorCode.NONE || error == ErrorCode.TOPIC_ALREADY_EXISTS) {
                        retryLater();
                    } else {
                        onError(error);
                    }
                }));
    }

    /** The partition is that of the source, modulo their number. */
    private void produce(TopicImage topic, int maxBytes) {
        int index = partition.key().id().partitionId() % topic.partitionCount();
        PartitionImage target = requireNonNull(topic.partition(index));
        DeadLetterBatch batch = new DeadLetterBatch(shard.codecs(), partition, letters,
                shard.env().clock().epochMillis(), maxBytes);
        if (!target.hasLeader()) {
            onError(ErrorCode.LEADER_NOT_AVAILABLE);
        } else if (!fill(batch)) {
            retryLater();
        } else if (!isCancelled) {
            BufferSlice records = batch.build();
            long lastOffset = batch.lastOffset();
            sizeBytes = records.lengthBytes();
            partition.chargeMemory();
            ProduceRequest request = ProduceRequest.builder().acks((short) -1).timeoutMs(TIMEOUT_MS)
                    .topicData(List.of(ProduceRequest.TopicProduceData.builder().name(topic.name()).topicId(topic.id())
                            .partitionData(List.of(ProduceRequest.PartitionProduceData.builder().index(index)
                                    .records(Payload.of(records)).build()))
                            .build()))
                    .build();
            shard.brokers().send(target.leader(), Api.PRODUCE, FIRST_VERSION_WITH_TOPIC_IDS, request,
                    ProduceResponse::read, 2L * TIMEOUT_MS, reply(response -> onProduced(response, lastOffset)));
        }
    }

    /**
     * Returns false if the source log cannot be read now. For a deleted or corrupt record, the dead-letter record has
     * no key or value.
     */
    private boolean fill(DeadLetterBatch batch) {
        long logStartOffset = partition.leader().log().tiers().startOffset();
        if (!partition.settings().copiesDeadLetters() || letters.firstOffset() < logStartOffset) {
            batch.addUpTo(partition.settings().copiesDeadLetters() ? logStartOffset - 1 : letters.lastOffset());
            return true;
        }
        ConsumerRead read = context.reader().readAt(partition.leader(), partition.reader(),
                new ConsumerRead.Limits(letters.firstOffset(), MAX_READ_BYTES, true, 0), () -> true);
        try {
            if (read.batches().cold() || read.error() == ErrorCode.KAFKA_STORAGE_ERROR
                    || letters.firstOffset() >= partition.leader().highWatermark()
                            && !partition.leader().isEndOffsetKnown()) {
                return false;
            } else if (read.batches().copied().region() instanceof MemoryRegion copy) {
                shard.turnBudget().spend(batch.addCopies(copy.bytes()));
            }
        } catch (DiskException e) {
            return false;
        } catch (BadBatchException e) {
            if (e.error().isOfMemory() && backoffNanos < MAX_BACKOFF_NANOS) {
                return false;
            }
            context.warn("Wrote a dead letter without a copy of its record: " + e.error(), partition);
        }
        if (batch.isEmpty()) {
            batch.addUpTo(letters.firstOffset());
        }
        return true;
    }

    private void onProduced(ProduceResponse response, long lastOffset) {
        ErrorCode error = ErrorCode.forCode(response.responses().get(0).partitionResponses().get(0).errorCode());
        if (error == ErrorCode.NONE) {
            context.metrics().deadLettersWritten(lastOffset - letters.firstOffset() + 1);
            onArchivable.accept(lastOffset);
        } else {
            onError(error);
        }
    }

    private <A> Reply<A> reply(Consumer<A> onResponse) {
        return Reply.of(response -> {
            if (!isCancelled) {
                onResponse.accept(response);
            }
        }, rejection -> onError(ErrorCode.NETWORK_EXCEPTION));
    }

    private void onError(ErrorCode error) {
        if (!error.isRetriable()) {
            giveUp("the write failed with " + error);
        } else if (!isCancelled) {
            context.metrics().deadLettersWritten(0);
            if (backoffNanos == MAX_BACKOFF_NANOS) {
                context.warn("Records are waiting for their dead-letter topic: " + error, partition);
            }
            retryLater();
        }
    }

    private void retryLater() {
        if (!isCancelled) {
            attempts.startIn(backoffNanos);
            backoffNanos = Math.min(2 * backoffNanos, MAX_BACKOFF_NANOS);
        }
    }

    private void giveUp(String reason) {
        context.metrics().deadLettersWritten(0);
        context.warn("Archived records without a dead letter. The dead-letter topic '"
                + partition.settings().deadLetterTopic() + "' cannot be used, because " + reason, partition);
        onArchivable.accept(letters.lastOffset());
    }
}
