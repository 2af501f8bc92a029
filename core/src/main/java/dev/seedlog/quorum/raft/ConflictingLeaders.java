package dev.seedlog.quorum.raft;

import dev.seedlog.base.LateInit;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.quorum.recovery.QuorumRecovery;
import dev.seedlog.raft.RaftTimeouts;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether this metadata log replica must shut down after encountering a quorum leader with a conflicting
 * history, that is, a log that contradicts records that the replica knows to be committed.
 *
 * <p>In a static quorum, a majority of the voters elected that leader, so the original quorum is lost and the replica
 * stops immediately. In a dynamic quorum, the leader may be a single controller that was reformatted with
 * {@code --standalone}. That mistake must not stop a healthy quorum, so the replica stops only if no leader with a
 * matching history responds before a timeout.
 *
 * <p>A leader created by {@link QuorumRecovery} is recognized by its much higher epoch, and always causes the replica
 * to stop immediately.
 */
final class ConflictingLeaders {

    private static final Logger LOG = LoggerFactory.getLogger(ConflictingLeaders.class);
    /** The time allowed for an election, as a multiple of the fetch timeout. */
    private static final int FETCH_TIMEOUTS = 5;

    private final BooleanSupplier hasDynamicVoters;
    private final long timeoutNanos;
    private final Timer timer;
    @LateInit
    private String error;

    /** @param onTimeout receives the error message if no leader with a matching history responds in time */
    ConflictingLeaders(Timers timers, RaftTimeouts timeouts, BooleanSupplier hasDynamicVoters,
            Consumer<String> onTimeout) {
        this.hasDynamicVoters = hasDynamicVoters;
        this.timeoutNanos = FETCH_TIMEOUTS * timeouts.fetchNanos();
        this.timer = timers.create("other history", () -> onTimeout.accept(error));
    }

    /**
     * Handles a leader with a conflicting history.
     *
     * @param epochsAhead the leader's epoch minus the epoch of this replica's committed records
     * @throws ConflictingHistoryException {@code found}, if the replica must stop now
     */
    void found(ConflictingHistoryException found, int epochsAhead) {
        if (!hasDynamicVoters.getAsBoolean() || epochsAhead >= QuorumRecovery.EPOCH_STEP / 2) {
            throw found;
        }
        if (!timer.armed()) {
            error = String.valueOf(found.getMessage());
            LOG.error("Ignoring a quorum leader; this node will stop unless it finds another leader: {}", error);
            timer.startIn(timeoutNanos);
        }
    }

    /** Cancels the timeout, because a leader with a matching history responded or this replica is stopping. */
    void stop() {
        timer.stop();
    }
}
