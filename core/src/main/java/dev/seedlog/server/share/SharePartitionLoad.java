package dev.seedlog.server.share;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.base.TopicPartition;
import dev.seedlog.base.config.OffsetReset;
import dev.seedlog.env.Timer;
import dev.seedlog.machine.Rejection;
import dev.seedlog.server.service.LeaderOffsets;
import dev.seedlog.server.service.ShareStateClient;
import dev.seedlog.share.ShareState;
import dev.seedlog.share.StateApi;
import dev.seedlog.share.StateApis;
import dev.seedlog.wire.ErrorCode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads a share partition's state from the share coordinator. If the group has never read the partition, this class
 * applies {@code share.auto.offset.reset} and persists the resulting start offset before any record is acquired.
 * Without that write, the next leader would apply {@code latest} again and skip the records in between.
 */
final class SharePartitionLoad {

    /** The delay before a retry, and before returning an error, because clients retry a failed fetch immediately. */
    private static final long BACKOFF_NANOS = Nanos.ofMillis(200);

    private final ShareContext context;
    private final SharePartition partition;
    private final Timer backoff;
    private ShareStateClient.@Nullable Call call;
    private @Nullable Rejection failure;
    private boolean isCancelled;

    /** Starts the load. The partition receives the result in a later event loop iteration. */
    SharePartitionLoad(ShareContext context, SharePartition partition) {
        this.context = context;
        this.partition = partition;
        backoff = context.newTimer("share partition load", this::afterBackoff);
        read();
    }

    void cancel() {
        isCancelled = true;
        backoff.stop();
        if (call != null) {
            call.cancel();
        }
    }

    private void read() {
        call(StateApis.READ, ShareState.ofLeader(partition.leaderEpoch(), partition.leader().epochStartOffset()),
                state -> {
                    if (state.startOffset() >= 0) {
                        partition.onLoaded(state);
                    } else {
                        reset(state.stateEpoch());
                    }
                });
    }

    private void reset(int stateEpoch) {
        OffsetReset reset = partition.settings().offsetReset();
        LongConsumer store = offset -> {
            ShareState state = new ShareState(stateEpoch, partition.leaderEpoch(), offset, 0, List.of());
            call(StateApis.WRITE, state, nothing -> partition.onLoaded(state));
        };
        long oldestMs = Math.max(0, context.shard().env().clock().clusterMillis() - reset.durationMs());
        switch (reset.strategy()) {
            case LATEST -> find(LeaderOffsets.LATEST, store);
            case EARLIEST -> find(LeaderOffsets.EARLIEST, store);
            // The end is read first, so that no record between the two results is skipped.
            case BY_DURATION -> find(LeaderOffsets.LATEST,
                    end -> find(oldestMs, offset -> store.accept(offset >= 0 ? offset : end)));
        }
    }

    private void find(long timestampMs, LongConsumer then) {
        TopicPartition named = partition.leader().log().partition();
        new LeaderOffsets(context.shard().metadata(), context.shard().brokers()).ask(List.of(named), timestampMs,
                results -> {
                    LeaderOffsets.Found found = requireNonNull(results.get(named));
                    if (isCancelled) {
                        return;
                    } else if (found.error() == ErrorCode.NONE) {
                        then.accept(found.offset());
                    } else {
                        context.warn("Failed to find the first offset of a share partition: " + found.error(),
                                partition);
                        backoff.startIn(BACKOFF_NANOS);
                    }
                });
    }

    private void call(StateApi<?, ?> api, ShareState sent, Consumer<ShareState> then) {
        call = context.states().call(api, partition.key(), sent, partition.lastUser(), result -> {
            Rejection rejection = result.rejection();
            if (rejection == null) {
                then.accept(result.state());
                return;
            }
            // Kafka's consumer ends at COORDINATOR_NOT_AVAILABLE, so its fetches wait without an error.
            failure = rejection.error() == ErrorCode.COORDINATOR_NOT_AVAILABLE ? null : rejection;
            context.warn("Failed to load a share partition: " + Rejection.textOf(rejection), partition);
            backoff.startIn(BACKOFF_NANOS);
        });
    }

    private void afterBackoff() {
        if (failure == null) {
            read();
        } else {
            partition.onLoadFailed(failure);
        }
    }
}
