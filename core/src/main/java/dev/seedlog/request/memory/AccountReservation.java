package dev.seedlog.request.memory;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.HeapReservation;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;

/**
 * A reservation of node-wide heap memory that covers the large allocations of a {@link MemoryAccount}.
 *
 * <p>Other shards may be waiting for this memory but cannot evict its holder, so the holding account is always evicted
 * (forced to free its memory) after a minute without send or receive progress. While other reservations are being
 * denied for lack of memory, the account may stall for only ten seconds in total. This evicts a very slow client before
 * the requests waiting for its memory time out.
 */
final class AccountReservation {
    private static final long CHECK_NANOS = Nanos.ofSeconds(1);
    private static final int MAX_STALLED_CHECKS = 60;
    private static final int MAX_BLOCKING_CHECKS = 10;

    private final HeapReservation reservation;
    private final MemoryAccount account;
    private final Runnable evict;
    private final Timer timer;
    private int stalledChecks;
    private int blockingChecks;
    private long deniedBytes;

    AccountReservation(HeapReservation reservation, MemoryAccount account, Timers timers, Runnable evict) {
        this.reservation = reservation;
        this.account = account;
        this.evict = evict;
        this.timer = timers.create("stalled loan", this::check);
    }

    long bytes() {
        return reservation.bytes();
    }

    /**
     * Whether memory for a frame could be reserved now. The caller makes the actual reservation by charging the frame
     * in the same event loop iteration.
     */
    boolean hasSpace(long frameBytes) {
        long before = reservation.bytes();
        boolean hasSpace = reservation.tryRaiseTo(before + frameBytes, HeapReservation.Purpose.REQUEST);
        reservation.lowerTo(before);
        return hasSpace;
    }

    /** Extends the reservation to cover a charge, unless the node has too little free memory. */
    void add(long moreBytes) {
        if (reservation.tryRaiseTo(reservation.bytes() + moreBytes, HeapReservation.Purpose.IN_USE)) {
            stalledChecks = 0;
            blockingChecks = 0;
            deniedBytes = reservation.deniedBytes();
            timer.startIn(CHECK_NANOS);
        }
    }

    void lowerTo(long keptBytes) {
        reservation.lowerTo(keptBytes);
        if (keptBytes == 0) {
            timer.stop();
        }
    }

    private void check() {
        timer.startIn(CHECK_NANOS);
        stalledChecks = account.movingBytes() > reservation.bytes() / 2 ? 0 : stalledChecks + 1;
        long deniedBefore = deniedBytes;
        deniedBytes = reservation.deniedBytes();
        if (stalledChecks > 0 && deniedBytes != deniedBefore && !account.isWaiting()) {
            blockingChecks++;
        }
        if (stalledChecks >= MAX_STALLED_CHECKS || blockingChecks >= MAX_BLOCKING_CHECKS) {
            evict.run();
        }
    }
}
