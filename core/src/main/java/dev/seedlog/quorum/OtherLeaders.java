package dev.seedlog.quorum;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.raft.RaftTimeouts;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a replica stops after it has met a leader with another history.
 *
 * <p>With static voters, such a leader was elected by a majority, so the replica's own quorum is lost. With dynamic
 * voters, it may be a single controller that was formatted with {@code --standalone} again. That must not stop a
 * healthy quorum, so the replica only stops if it finds no leader of its own history in time. A leader that
 * {@link QuorumRecovery} has made is recognized by its epoch, and stops the replica at once.
 */
final class OtherLeaders {

    private static final Logger LOG = LoggerFactory.getLogger(OtherLeaders.class);
    /** The time for an election, in fetch timeouts. */
    private static final int FETCH_TIMEOUTS = 5;

    private final BooleanSupplier hasDynamicVoters;
    private final long timeoutNanos;
    private final Timer timer;
    @LateInit
    private String error;

    /**
     * @param onTimeout receives the error if no leader of the replica's history has responded in time
     */
    OtherLeaders(Timers timers, RaftTimeouts timeouts, BooleanSupplier hasDynamicVoters, Consumer<String> onTimeout) {
        this.hasDynamicVoters = hasDynamicVoters;
        this.timeoutNanos = FETCH_TIMEOUTS * timeouts.fetchNanos();
        this.timer = timers.create("other history", () -> onTimeout.accept(error));
    }

    /**
     * Handles a leader with another history.
     *
     * @param epochsAhead the difference between the leader's epoch and that of this replica's committed records
     * @throws OtherHistoryException {@code found}, if the replica must stop now
     */
    void found(OtherHistoryException found, int epochsAhead) {
        if (!hasDynamicVoters.getAsBoolean() || epochsAhead >= QuorumRecovery.EPOCH_STEP / 2) {
            throw found;
        }
        if (!timer.armed()) {
            error = String.valueOf(found.getMessage());
            LOG.error("This node ignores a leader, and stops unless it finds another one: {}", error);
            timer.startIn(timeoutNanos);
        }
    }

    /** A leader of this replica's history has responded, or the replica ends. */
    void stop() {
        timer.stop();
    }
}
