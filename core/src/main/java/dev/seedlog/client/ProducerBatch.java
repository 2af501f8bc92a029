package dev.seedlog.client;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.Uuid;
import dev.seedlog.record.Compression;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records that are sent together to one partition, and the state of their delivery. */
public final class ProducerBatch {

    private final TopicPartition partition;
    private final Compression compression;
    private final long timestampMs;
    private final List<BufferSlice> keys;
    private final List<@Nullable BufferSlice> values;
    private @Nullable ProducerSession session;
    private Uuid topicId = Uuid.ZERO;
    private ClusterView.@Nullable Leader sentTo;
    private @Nullable BufferSlice bytes;
    private int attempts;
    private boolean inFlight;
    private boolean mayBeAppended;
    private long deadlineNanos = Long.MAX_VALUE;
    private long number;

    /** A batch of records without keys. It takes ownership of the values. */
    public ProducerBatch(TopicPartition partition, Compression compression, long timestampMs,
            List<@Nullable BufferSlice> values) {
        this(partition, compression, timestampMs, List.of(), values);
    }

    /**
     * A batch of records. It takes ownership of keys and values.
     *
     * @param keys one for each value, or an empty list
     * @param values null for a tombstone
     */
    public ProducerBatch(TopicPartition partition, Compression compression, long timestampMs, List<BufferSlice> keys,
            List<@Nullable BufferSlice> values) {
        if (!keys.isEmpty() && keys.size() != values.size()) {
            throw new IllegalArgumentException(keys.size() + " keys for " + values.size() + " values");
        }
        this.partition = partition;
        this.compression = compression;
        this.timestampMs = timestampMs;
        this.keys = Collections.unmodifiableList(new ArrayList<>(keys));
        this.values = Collections.unmodifiableList(new ArrayList<>(values));
    }

    public TopicPartition partition() {
        return partition;
    }

    /** The compression type. */
    public Compression compression() {
        return compression;
    }

    /** The timestamp of the records. */
    public long timestampMs() {
        return timestampMs;
    }

    /** The values of the records. */
    public List<@Nullable BufferSlice> values() {
        return values;
    }

    /** The key of a record. */
    public @Nullable BufferSlice key(int index) {
        return keys.isEmpty() ? null : keys.get(index);
    }

    /**
     * The topic id of the first attempt. Later attempts never go to a new topic of the same name. Zero before the first
     * attempt, and if the brokers do not support topic ids.
     */
    public Uuid topicId() {
        return topicId;
    }

    /** Whether an attempt without an acknowledgement may have been appended. */
    public boolean mayBeAppended() {
        return mayBeAppended;
    }

    /** The session of the last attempt; null before the first one. */
    public @Nullable ProducerSession session() {
        return session;
    }

    /** The number of attempts. */
    public int attempts() {
        return attempts;
    }

    /** The leader of the last attempt; null before the first one. */
    ClusterView.@Nullable Leader sentTo() {
        return sentTo;
    }

    boolean inFlight() {
        return inFlight;
    }

    boolean built() {
        return bytes != null;
    }

    BufferSlice bytes() {
        return requireNonNull(bytes);
    }

    /** Sets the encoded batch. Its bytes are the same in every attempt of a session. */
    void built(@Nullable ProducerSession by, BufferSlice batchBytes) {
        session = by;
        bytes = batchBytes;
    }

    /** Discards the encoded batch, because the next attempt belongs to another session. */
    void discardBytes() {
        session = null;
        bytes = null;
    }

    void sent(Uuid toTopicId, ClusterView.@Nullable Leader toLeader) {
        attempts++;
        inFlight = true;
        topicId = toTopicId;
        sentTo = toLeader;
    }

    /**
     * Records the end of an attempt.
     *
     * @param certain true if the attempt certainly appended nothing
     */
    void returned(boolean certain) {
        mayBeAppended |= inFlight && !certain;
        inFlight = false;
    }

    /** The number of batches that its partition got before. */
    long number() {
        return number;
    }

    void setNumber(long before) {
        number = before;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    void setDeadline(long nanos) {
        deadlineNanos = nanos;
    }
}
