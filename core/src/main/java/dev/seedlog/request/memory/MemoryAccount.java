package dev.seedlog.request.memory;

import org.jspecify.annotations.Nullable;

/**
 * Tracks the memory that one connection, fetch session or cache uses within a {@link MemoryBudget}. Memory charged to
 * an account after it is closed is not counted.
 */
public final class MemoryAccount {

    /** The object whose memory an account counts. */
    public interface Owner {

        /** The name under which accounts are added up to find the largest user, such as a principal. */
        String user();

        /** The bytes that will be free soon, because they are being received or sent. The rest is stalled. */
        default long movingBytes() {
            return 0;
        }

        /** Immediately frees all memory charged to the account. */
        void evict();
    }

    private final MemoryBudget budget;
    private final Owner owner;
    private long bytes;
    private @Nullable AccountReservation reservation;
    private int waiters;
    private boolean ofNode;
    private boolean closed;

    MemoryAccount(MemoryBudget budget, Owner owner) {
        this.budget = budget;
        this.owner = owner;
    }

    /** The bytes that are charged. */
    public long bytes() {
        return bytes;
    }

    /** Charges memory that is in use already. A negative number releases memory. */
    public void charge(long moreBytes) {
        if (!closed && moreBytes != 0) {
            long before = budgetBytes();
            bytes += moreBytes;
            if (budget.needsReservation(moreBytes)) {
                reservation().add(moreBytes);
            } else if (reservation != null && bytes < reservation.bytes()) {
                reservation.lowerTo(budget.needsReservation(bytes) ? bytes : 0);
            }
            budget.add(ofNode, budgetBytes() - before);
        }
    }

    /** Covers the given number of bytes, which were charged in small increments, with a node-wide reservation. */
    public void reserve(long chargedBytes) {
        if (!closed && budget.needsReservation(chargedBytes)) {
            long before = budgetBytes();
            reservation().add(Math.min(chargedBytes, bytes) - reservation().bytes());
            budget.add(ofNode, budgetBytes() - before);
        }
    }

    /** The bytes that count against the shard's budget. The rest are reserved from the node's heap. */
    long budgetBytes() {
        return reservation == null ? bytes : bytes - reservation.bytes();
    }

    private AccountReservation reservation() {
        if (reservation == null) {
            reservation = budget.newReservation(this);
        }
        return reservation;
    }

    /** Whether so many bytes can be allocated, after a wait if necessary. */
    public boolean canHold(long bufferBytes) {
        return budget.canHold(bufferBytes);
    }

    /** Like {@link #hasSpace}, for a single buffer, which is reserved from the node's heap if it is large. */
    public boolean mayAllocate(long bufferBytes) {
        return budget.needsReservation(bufferBytes) ? reservation().hasSpace(bufferBytes) : hasSpace(bufferBytes);
    }

    /** Whether so many bytes may be allocated. With 0 bytes: whether the budget is not short for this account. */
    public boolean hasSpace(long moreBytes) {
        return budget.hasSpace(ofNode, moreBytes);
    }

    /** Whether the budget is above its limit, so that work which needs memory must wait for evictions. */
    public boolean isExhausted() {
        return !ofNode && budget.isExhausted();
    }

    /**
     * Runs the callback once, in a later event loop iteration, when enough memory is available. The callback does not
     * run after {@link #close}.
     *
     * @param moreBytes 0 to wait until the budget is no longer exhausted
     */
    public void await(long moreBytes, Runnable onSpace) {
        budget.await(this, moreBytes, onSpace);
    }

    /** The most that one decoded request or one response may take. */
    public long maxRequestBytes() {
        return ofNode ? budget.limitBytes() : budget.maxRequestBytes();
    }

    /** Lets the account use the reserve, because it serves another node of the cluster. */
    public void markAsNode() {
        if (!ofNode) {
            long held = bytes;
            charge(-held);
            ofNode = true;
            charge(held);
        }
    }

    /** Releases all bytes. */
    public void close() {
        if (!closed) {
            charge(-bytes);
            closed = true;
            budget.close(this);
        }
    }

    /** Counts the calls of {@link #await} that have not been called back. */
    void waits(int change) {
        waiters += change;
    }

    boolean isWaiting() {
        return waiters > 0;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isOfNode() {
        return ofNode;
    }

    Owner owner() {
        return owner;
    }
}
