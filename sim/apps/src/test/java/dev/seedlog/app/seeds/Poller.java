package dev.seedlog.app.seeds;

import dev.seedlog.histories.Polled;
import dev.seedlog.sim.workload.history.PollRecorder;
import dev.seedlog.sim.workload.history.Recorder;
import dev.seedlog.sim.workload.history.Scope;
import dev.seedlog.wire.ErrorCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupMaxSizeReachedException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Polls a KafkaConsumer, and records its reads and each jump of its positions. A partition is paused until its position
 * is known, so that the history shows where each read began.
 */
final class Poller {

    private static final long UNKNOWN = -1;
    private static final Duration POLL_TIMEOUT = Duration.ofMillis(300);
    /** How the consumer reports the error code, as opposed to a corrupt batch in a response. */
    private static final String CORRUPT_MESSAGE_ERROR = "Encountered corrupt message when fetching";

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final Recorder recorder;
    private final PollRecorder polls;
    private final boolean isFromEarliest;
    private final Map<TopicPartition, Long> positions = new LinkedHashMap<>();
    private final Map<TopicPartition, LongConsumer> awaitingCommitted = new HashMap<>();
    private boolean isUnusable;

    Poller(KafkaConsumer<byte[], byte[]> consumer, Recorder recorder, PollRecorder polls, boolean isFromEarliest) {
        this.consumer = consumer;
        this.recorder = recorder;
        this.polls = polls;
        this.isFromEarliest = isFromEarliest;
    }

    /** Adds an assigned partition. {@code committed} receives the group's offset, or -1 without one. */
    void add(TopicPartition partition, LongConsumer committed) {
        forgetPosition(partition);
        awaitingCommitted.put(partition, committed);
    }

    void remove(TopicPartition partition) {
        positions.remove(partition);
    }

    void seek(TopicPartition partition, long offset) {
        forgetPosition(partition);
        consumer.seek(partition, offset);
    }

    void reset(TopicPartition partition, boolean toEarliest) {
        forgetPosition(partition);
        if (toEarliest) {
            consumer.seekToBeginning(List.of(partition));
        } else {
            consumer.seekToEnd(List.of(partition));
        }
    }

    private void forgetPosition(TopicPartition partition) {
        consumer.pause(List.of(partition));
        positions.put(partition, UNKNOWN);
        awaitingCommitted.remove(partition);
    }

    /** The position in a partition; -1 if it is unknown. */
    long position(TopicPartition partition) {
        return positions.getOrDefault(partition, UNKNOWN);
    }

    Map<dev.seedlog.base.TopicPartition, Long> positions() {
        return KafkaTypes.mapOf(positions.keySet(), positions::get);
    }

    int keyOf(TopicPartition partition) {
        return KafkaTypes.keyOf(recorder, KafkaTypes.partitionOf(partition));
    }

    /**
     * Whether the consumer must be replaced. It keeps a corrupt batch, and does not fetch it again. With the consumer
     * protocol, it also never joins again if its group was deleted or became a classic one after it was fenced. A full
     * group is a fatal error too.
     */
    boolean isUnusable() {
        return isUnusable;
    }

    ConsumerRecords<byte[], byte[]> poll() {
        try {
            List.copyOf(positions.keySet()).forEach(this::updatePosition);
            ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_TIMEOUT);
            for (TopicPartition partition : records.partitions()) {
                List<ConsumerRecord<byte[], byte[]>> read = records.records(partition);
                advance(partition, read, nextOffset(read).offset());
            }
            return records;
        } catch (NoOffsetForPartitionException e) {
            for (TopicPartition partition : e.partitions()) {
                onCommitted(partition, UNKNOWN);
                reset(partition, isFromEarliest);
            }
        } catch (LogTruncationException e) {
            e.partitions().forEach(partition -> onTruncated(partition, e));
        } catch (OffsetOutOfRangeException e) {
            e.offsetOutOfRangePartitions().forEach((partition, offset) -> {
                polls.outOfRange(keyOf(partition), offset, true);
                reset(partition, true);
            });
        } catch (GroupIdNotFoundException e) {
            isUnusable = true;
        } catch (GroupMaxSizeReachedException e) {
            if (!recorder.isGroupFull(consumer.groupMetadata().groupId(), ErrorCode.GROUP_MAX_SIZE_REACHED)) {
                throw e;
            }
            isUnusable = true;
        } catch (KafkaException e) {
            onFailed(e);
        }
        return ConsumerRecords.empty();
    }

    /** The offset to commit after some records of a partition. */
    static OffsetAndMetadata nextOffset(List<ConsumerRecord<byte[], byte[]>> records) {
        ConsumerRecord<byte[], byte[]> last = records.getLast();
        return new OffsetAndMetadata(last.offset() + 1, last.leaderEpoch(), "");
    }

    private void updatePosition(TopicPartition partition) {
        long position;
        try {
            position = consumer.position(partition, Duration.ZERO);
        } catch (TimeoutException stillUnknown) {
            return;
        }
        if (position(partition) == UNKNOWN) {
            onCommitted(partition, position);
            polls.begins(keyOf(partition));
            positions.put(partition, position);
            consumer.resume(List.of(partition));
        } else if (position != position(partition)) {
            advance(partition, List.of(), position);
        }
    }

    private void advance(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records, long nextPosition) {
        Polled shown = new Polled(keyOf(partition), records.stream().mapToLong(ConsumerRecord::offset).toArray(),
                records.stream().mapToLong(KafkaTypes::valueOf).toArray());
        polls.polled(shown, position(partition), nextPosition, false);
        positions.put(partition, nextPosition);
    }

    private void onCommitted(TopicPartition partition, long offset) {
        Optional.ofNullable(awaitingCommitted.remove(partition)).ifPresent(receiver -> receiver.accept(offset));
    }

    private void onTruncated(TopicPartition partition, LogTruncationException truncation) {
        if (!recorder.isBeyondBudget()) {
            recorder.broken("reads-truncated", Scope.of(KafkaTypes.partitionOf(partition)), truncation.getMessage());
        }
        if (positions.containsKey(partition)) {
            reset(partition, true);
        }
    }

    /** Only the message of the exception names the partition of a corrupt batch. */
    private void onFailed(KafkaException failure) {
        String message = failure + " " + failure.getCause();
        TopicPartition partition = positions.keySet().stream()
                .filter(each -> message.matches("(?is)(?=.*corrupt).* " + each + "\\b.*")).findFirst()
                .orElseThrow(() -> failure);
        if (message.contains(CORRUPT_MESSAGE_ERROR)) {
            recorder.unreadable(KafkaTypes.partitionOf(partition), position(partition), message);
        } else {
            recorder.corrupt(KafkaTypes.partitionOf(partition), position(partition), message);
        }
        isUnusable = true;
    }
}
