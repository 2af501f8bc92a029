package dev.seedlog.request.memory;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * The memory of a Fetch or ShareFetch request. While the shards read for the request, its memory is draining, so the
 * user's later fetches may wait for that memory. While the request waits for new records, no request waits for its
 * memory. The {@link MemoryBudget} completes the request early instead, if it needs the memory.
 */
public final class LongPoll {
    /** Stands for a request whose memory is too small to track. */
    public static final LongPoll UNTRACKED = new LongPoll();
    /** A smaller request costs about as much as its connection. */
    private static final int MIN_TRACKED_BYTES = 8 * 1024;

    private final MemoryCharge charge;
    private final @Nullable MemoryAccount account;
    private State state;
    private Runnable completeEarly = () -> {};
    private boolean wasShortened;
    /** The size of the charge when the request began to wait. */
    private long waitingBytes;

    /** A request passes these states in order, but may end in any of them. */
    private enum State {
        READING,
        WAITING,
        /** The request was told to complete early, so its memory is draining again. */
        COMPLETING,
        ENDED
    }

    private LongPoll() {
        charge = new MemoryCharge(null, null);
        account = null;
        state = State.ENDED;
    }

    private LongPoll(MemoryCharge charge, MemoryAccount account) {
        this.charge = charge;
        this.account = account;
        state = State.READING;
        charge.retain();
    }

    static LongPoll begin(MemoryCharge charge, @Nullable MemoryAccount account) {
        boolean isTracked = account != null && !account.isOfNode() && charge.bytes() >= MIN_TRACKED_BYTES;
        return isTracked ? new LongPoll(charge, requireNonNull(account)) : UNTRACKED;
    }

    /**
     * Notes that the request has found too few records, and waits for more.
     *
     * @param onMemoryNeeded makes the request complete soon, but not within the call
     */
    public void beginWait(Runnable onMemoryNeeded) {
        if (state == State.READING) {
            state = State.WAITING;
            completeEarly = onMemoryNeeded;
            waitingBytes = charge.bytes();
            charge.release();
            account().longPolls().add(this);
        }
    }

    /** Whether the wait was cut short to free memory. */
    public boolean wasShortened() {
        return wasShortened;
    }

    /** Notes that the request neither reads nor waits for records any longer. May be called repeatedly. */
    public void end() {
        if (state == State.WAITING) {
            account().longPolls().remove(this);
            state = State.ENDED;
        } else if (state != State.ENDED) {
            state = State.ENDED;
            charge.release();
        }
    }

    void shorten() {
        account().longPolls().remove(this);
        state = State.COMPLETING;
        wasShortened = true;
        charge.retain();
        completeEarly.run();
    }

    long waitingBytes() {
        return waitingBytes;
    }

    String user() {
        return account().user();
    }

    private MemoryAccount account() {
        return requireNonNull(account);
    }
}
