package dev.seedlog.node.reclaim;

import dev.seedlog.base.BufferSlice;
import dev.seedlog.base.Nanos;
import dev.seedlog.env.HeapReservation;
import dev.seedlog.record.RecordBatch;
import dev.seedlog.replica.throttle.ByteBudget;
import dev.seedlog.server.service.LeaderOffsets;
import dev.seedlog.wire.ErrorCode;
import dev.seedlog.wire.Payload;
import dev.seedlog.wire.message.FetchResponse;
import java.util.ArrayDeque;
import java.util.function.LongConsumer;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to verify that a quarantined log is redundant. Feeds the local log and the leader's log into a
 * {@link LogComparison}, and then checks that every replica has committed the compared offsets. The last check is
 * needed because a broker that has just lost its disk stays in the ISR until its session expires.
 */
final class LogVerification {
    private static final long UNKNOWN = -1;
    private static final int MAX_RETRIES = 10;
    private static final long RETRY_NANOS = Nanos.ofSeconds(1);

    private final CurrentReplicas replicas;
    private final QuarantinedLogReader local;
    private final LogComparison comparison;
    private final ByteBudget throttle;
    private final LongConsumer resumeIn;
    private final BatchBuffer fetched;
    /** The producers with an aborted transaction in the fetched range. */
    private final LongHashSet abortingProducers = new LongHashSet();
    /** The replicas that have yet to confirm the compared offsets. */
    private final ArrayDeque<Integer> unconfirmed;
    private long leaderStartOffset = UNKNOWN;
    private long leaderEndOffset = UNKNOWN;
    /** The offset after the last compared batch of the leader. */
    private long comparedOffset;
    /** The number of failed requests since the last progress. */
    private int retries;
    private boolean hasConfirmedSettings;
    /** A failure in a callback, which the next step throws. */
    private @Nullable UnverifiedLogException failure;

    /** @param resumeIn schedules the next call of {@link #advance}, after a delay in nanoseconds */
    LogVerification(CurrentReplicas replicas, QuarantinedLogReader local, LogComparison comparison, ByteBudget throttle,
            HeapReservation reservation, LongConsumer resumeIn) {
        this.fetched = new BatchBuffer("the leader", reservation);
        this.replicas = replicas;
        this.local = local;
        this.comparison = comparison;
        this.throttle = throttle;
        this.resumeIn = resumeIn;
        this.unconfirmed = new ArrayDeque<>(replicas.partition().replicas());
    }

    CleanupSettings settings() {
        return comparison.settings();
    }

    void close() {
        local.close();
        fetched.close();
    }

    CurrentReplicas replicas() {
        return replicas;
    }

    /**
     * Takes one step. At most one disk operation or request is pending at a time.
     *
     * @return true if the log is redundant; false if another step will be scheduled
     * @throws UnverifiedLogException if the log must be kept
     */
    boolean advance(long maxWork) {
        if (failure != null) {
            throw failure;
        }
        if (throttle.isExceeded()) {
            resumeIn.accept(throttle.waitNanos());
        } else if (leaderStartOffset == UNKNOWN) {
            listOffsets();
        } else if (!isCompared()) {
            compare(comparison.work() + maxWork);
        } else {
            comparison.finish();
            if (!unconfirmed.isEmpty()) {
                confirm(unconfirmed.element());
            } else if (comparison.reliesOnCleanup() && !hasConfirmedSettings) {
                confirmSettings();
            } else {
                return true;
            }
        }
        return false;
    }

    private void listOffsets() {
        replicas.listOffset(LeaderOffsets.LATEST, end -> replicas.listOffset(LeaderOffsets.EARLIEST, start -> {
            leaderStartOffset = Math.max(0, start);
            leaderEndOffset = end;
            resumeIn.accept(0);
        }, this::onLeaderError), this::onLeaderError);
    }

    private long fetchOffset() {
        return Math.max(comparedOffset, leaderStartOffset);
    }

    private boolean isCompared() {
        return local.isAtEnd() && (!comparison.needsLaterBatches() || fetchOffset() >= leaderEndOffset);
    }

    private void compare(long workLimit) {
        while (!isCompared() && comparison.work() <= workLimit) {
            RecordBatch own = local.current();
            RecordBatch leader = fetched.current();
            if (own == null && !local.isAtEnd()) {
                local.load(this::onRead);
                return;
            } else if (own != null && own.nextOffset() <= leaderStartOffset) {
                comparison.onBelowLogStart(own, local.lastWriteMs());
                local.advance();
            } else if (leader != null) {
                merge(own, leader);
            } else if (own != null && fetchOffset() >= leaderEndOffset) {
                throw new UnverifiedLogException("the leader's last stable offset is " + leaderEndOffset
                        + ", but the quarantined log has later records");
            } else {
                // The leader may have much older records, for example in tiered storage.
                long offset = Math.max(fetchOffset(), own != null && comparedOffset == 0 ? own.baseOffset() : 0);
                replicas.fetch(replicas.partition().leader(), offset, BatchBuffer.SLICE_BYTES, this::onFetched,
                        this::onLeaderError);
                return;
            }
        }
        resumeIn.accept(0);
    }

    private void merge(@Nullable RecordBatch own, RecordBatch leader) {
        if (leader.nextOffset() <= comparedOffset) {
            throw fetched.corruption();
        }
        if (own != null && own.nextOffset() <= leader.baseOffset()) {
            comparison.onOnlyLocal(own);
            local.advance();
            return;
        }
        boolean mayBeAborted = leader.isTransactional() && abortingProducers.contains(leader.producerId());
        if (own == null || leader.nextOffset() <= own.baseOffset()) {
            comparison.onOnlyLeader(leader, mayBeAborted);
        } else {
            comparison.onBoth(own, leader, mayBeAborted);
            local.advance();
        }
        comparedOffset = leader.nextOffset();
        fetched.advance();
    }

    private void onRead(int sizeBytes) {
        retries = 0;
        throttle.take(sizeBytes);
        resumeIn.accept(0);
    }

    private void onFetched(FetchResponse.PartitionData data) {
        BufferSlice records = data.records() instanceof Payload.Bytes bytes ? bytes.slice() : BufferSlice.EMPTY;
        abortingProducers.clear();
        if (data.abortedTransactions() != null) {
            data.abortedTransactions().forEach(aborted -> abortingProducers.add(aborted.producerId()));
        }
        try {
            int lengthBytes = records.lengthBytes();
            fetched.reserve(lengthBytes).putBytes(0, records.buffer(), records.offset(), lengthBytes);
            fetched.begin(lengthBytes);
        } catch (UnverifiedLogException e) {
            failure = e;
        }
        if (failure == null && fetched.current() == null) {
            retry("the leader returned no records from offset " + fetchOffset());
        } else {
            onRead(records.lengthBytes());
        }
    }

    private void confirm(int brokerId) {
        long requiredOffset = Math.max(local.endOffset(), comparedOffset);
        replicas.fetch(brokerId, leaderEndOffset, 0, data -> {
            if (data.highWatermark() >= requiredOffset) {
                unconfirmed.removeFirstOccurrence(brokerId);
                onRead(0);
            } else {
                retry("the high watermark of broker " + brokerId + " is below offset " + requiredOffset);
            }
        }, error -> onError(brokerId, error));
    }

    /** The static defaults of a broker that has been down may be outdated. */
    private void confirmSettings() {
        replicas.describeConfigs(described -> {
            hasConfirmedSettings = settings().matches(described);
            if (!hasConfirmedSettings) {
                failure = new UnverifiedLogException("the leader has different retention or compaction settings");
            }
            resumeIn.accept(0);
        }, error -> retry("failed to read the topic's settings from the leader: " + error));
    }

    private void onLeaderError(ErrorCode error) {
        onError(replicas.partition().leader(), error);
    }

    private void onError(int brokerId, ErrorCode error) {
        // Retention may have deleted the requested offset.
        leaderStartOffset = UNKNOWN;
        retry("failed to read the replica on broker " + brokerId + ": " + error);
    }

    private void retry(String reason) {
        if (++retries > MAX_RETRIES) {
            failure = new UnverifiedLogException(reason);
        }
        resumeIn.accept(RETRY_NANOS);
    }
}
