package dev.seedlog.request.memory;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.HeapLoan;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;

/**
 * A reservation of node-wide heap memory that covers the large allocations of a {@link MemoryAccount}.
 *
 * <p>Other shards may be waiting for this memory but cannot evict its holder, so the account is always evicted after a
 * minute without send or receive progress. While other reservations are being denied, the account may stall for only
 * ten seconds in total. This evicts a very slow client before the requests waiting for its memory time out.
 */
final class AccountLoan {
    private static final long CHECK_NANOS = Nanos.ofSeconds(1);
    private static final int MAX_STALLED_CHECKS = 60;
    private static final int MAX_BLOCKING_CHECKS = 10;

    private final HeapLoan loan;
    private final MemoryAccount account;
    private final Runnable evict;
    private final Timer timer;
    private int stalledChecks;
    private int blockingChecks;
    private long deniedBytes;

    AccountLoan(HeapLoan loan, MemoryAccount account, Timers timers, Runnable evict) {
        this.loan = loan;
        this.account = account;
        this.evict = evict;
        this.timer = timers.create("stalled loan", this::check);
    }

    long bytes() {
        return loan.bytes();
    }

    /**
     * Whether memory for a frame could be reserved now. The caller makes the actual reservation by charging the frame
     * in the same event loop iteration.
     */
    boolean hasRoom(long frameBytes) {
        long before = loan.bytes();
        boolean hasRoom = loan.tryRaiseTo(before + frameBytes, HeapLoan.Purpose.REQUEST);
        loan.lowerTo(before);
        return hasRoom;
    }

    /** Extends the reservation to cover a charge, unless the node has too little free memory. */
    void add(long moreBytes) {
        if (loan.tryRaiseTo(loan.bytes() + moreBytes, HeapLoan.Purpose.IN_USE)) {
            stalledChecks = 0;
            blockingChecks = 0;
            deniedBytes = loan.deniedBytes();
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
        stalledChecks = account.owner().movingBytes() > loan.bytes() / 2 ? 0 : stalledChecks + 1;
        long deniedBefore = deniedBytes;
        deniedBytes = loan.deniedBytes();
        if (stalledChecks > 0 && deniedBytes != deniedBefore && !account.isWaiting()) {
            blockingChecks++;
        }
        if (stalledChecks >= MAX_STALLED_CHECKS || blockingChecks >= MAX_BLOCKING_CHECKS) {
            evict.run();
        }
    }
}
