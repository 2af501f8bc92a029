package dev.seedlog.request.memory;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.HeapLoan;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;

/**
 * The large charges of a {@link MemoryAccount}. Work on other shards may wait for this memory and cannot evict its
 * holder, so a loan that does not move for a minute is evicted in any case.
 */
final class AccountLoan {
    private static final long CHECK_NANOS = Nanos.ofSeconds(1);
    private static final int MAX_STALLED_CHECKS = 60;

    private final HeapLoan loan;
    private final MemoryAccount.Owner owner;
    private final Runnable evict;
    private final Timer timer;
    private int stalledChecks;

    AccountLoan(HeapLoan loan, MemoryAccount.Owner owner, Timers timers, Runnable evict) {
        this.loan = loan;
        this.owner = owner;
        this.evict = evict;
        this.timer = timers.create("stalled loan", this::check);
    }

    long bytes() {
        return loan.bytes();
    }

    /** Whether a frame would be granted now. Its charge follows in the same turn, and takes the memory. */
    boolean hasRoom(long frameBytes) {
        long before = loan.bytes();
        boolean hasRoom = loan.tryRaiseTo(before + frameBytes, HeapLoan.Purpose.REQUEST);
        loan.lowerTo(before);
        return hasRoom;
    }

    /** Takes over a charge, unless the node has no room. */
    void add(long moreBytes) {
        if (loan.tryRaiseTo(loan.bytes() + moreBytes, HeapLoan.Purpose.IN_USE)) {
            stalledChecks = 0;
            timer.startIn(CHECK_NANOS);
        }
    }

    void lowerTo(long keptBytes) {
        loan.lowerTo(keptBytes);
        if (keptBytes == 0) {
            timer.stop();
        }
    }

    private void check() {
        timer.startIn(CHECK_NANOS);
        stalledChecks = owner.movingBytes() > loan.bytes() / 2 ? 0 : stalledChecks + 1;
        if (stalledChecks >= MAX_STALLED_CHECKS) {
            evict.run();
        }
    }
}
