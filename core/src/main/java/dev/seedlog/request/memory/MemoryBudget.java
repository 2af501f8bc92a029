package dev.seedlog.request.memory;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.HeapReservation;
import dev.seedlog.env.Probes;
import dev.seedlog.env.Timer;
import dev.seedlog.env.Timers;
import dev.seedlog.request.memory.MemorySurvey.Usage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory that clients can consume on a shard, using backpressure first and eviction as a last resort. Each
 * connection, fetch session or cache records its usage in a {@link MemoryAccount}. Evicting an account frees its
 * memory, for example by closing the connection.
 *
 * <ul>
 * <li>The budget is <em>short</em> when seven eighths of it are in use. Incoming request frames then wait for memory,
 *     and each connection is limited to one request at a time. Clients only notice a delay, because requests and
 *     responses that are actively being transferred soon release their memory.
 * <li>Waiting does not help when the memory is stalled, that is, held by data that is not being sent or received. If a
 *     frame is waiting and more than half of the memory is stalled, accounts are evicted, starting with the users that
 *     hold the most memory. The same happens if the waiting frames themselves hold nearly all of the memory.
 * <li>The size of a decoded request or a response is not known until it has been built, so usage can exceed the budget.
 *     The budget is then <em>exhausted</em>, and accounts are evicted before the next request is handled.
 * </ul>
 *
 * <p>Connections from other cluster nodes can use reserve memory beyond the budget's normal size, so that clients
 * cannot block replication or the metadata quorum.
 *
 * <p>A single allocation larger than a quarter of the budget is reserved from the node's heap as a {@link
 * HeapReservation}, and does not count against this budget.
 */
public final class MemoryBudget {

    private static final int HEADROOM_PART = 8;
    private static final int RESERVE_PART = 8;
    private static final int REQUEST_PART = 4;
    private static final long RETRY_NANOS = Nanos.ofMillis(100);
    private static final int REPORTED_PART = 16;
    private static final long MIN_RESERVATION_BYTES = 1024 * 1024;

    private final long maxBytes;
    private final long reserveBytes;
    private final Probes probes;
    private final Timers timers;
    private final Timer wake;
    private final Timer retry;
    private final Set<MemoryAccount> accounts = new LinkedHashSet<>();
    private List<Waiter> waiters = new ArrayList<>();
    private long limitBytes;
    private long shortBytes;
    /** The part of the last eighth that small users may wait for, so that large ones cannot starve them. */
    private long spareBytes;
    private long usedBytes;
    private long nodeBytes;
    private long evictions;
    private @Nullable NodeHeap heap;
    private long reportedBytes;

    /** An account that is waiting for the given number of bytes to become available. */
    private record Waiter(MemoryAccount account, long bytes, Runnable onSpace) {
    }

    public MemoryBudget(long limitBytes, Timers timers, Probes probes) {
        this.maxBytes = limitBytes;
        this.reserveBytes = limitBytes / RESERVE_PART;
        this.probes = probes;
        this.timers = timers;
        this.wake = timers.create("memory budget", () -> serveWaiters(waiter -> false));
        this.retry = timers.create("stalled memory", this::evictStalled);
        setLimit(limitBytes);
    }

    /** Lets accounts reserve memory for large allocations from the node's heap. */
    public void reserveFrom(NodeHeap nodeHeap) {
        heap = nodeHeap;
    }

    boolean canHold(long bytes) {
        return bytes <= (needsReservation(bytes) ? requireNonNull(heap).newReservation().maxBytes()
                : grantableBytes(maxBytes));
    }

    boolean needsReservation(long bytes) {
        return bytes > MIN_RESERVATION_BYTES && heap != null
                && bytes > Math.min(maxBytes / REQUEST_PART, limitBytes / 2);
    }

    AccountReservation newReservation(MemoryAccount account) {
        return new AccountReservation(requireNonNull(heap).newReservation(), account, timers,
                () -> evict(List.of(account)));
    }

    /**
     * Changes the limit, capped at the initial limit. If usage exceeds the new limit, accounts are evicted in a later
     * event loop iteration.
     */
    public void limitTo(long bytes) {
        if (Math.min(bytes, maxBytes) != limitBytes) {
            setLimit(Math.min(bytes, maxBytes));
            wake.startIn(0);
        }
    }

    private void setLimit(long bytes) {
        limitBytes = bytes;
        shortBytes = grantableBytes(bytes);
        spareBytes = (bytes - shortBytes) / 2;
    }

    /** The most that a budget with this limit grants to clients that ask. */
    private static long grantableBytes(long limitBytes) {
        return limitBytes - limitBytes / HEADROOM_PART;
    }

    /** Opens an empty account. */
    public MemoryAccount open(MemoryAccount.Owner owner) {
        MemoryAccount account = new MemoryAccount(this, owner);
        accounts.add(account);
        return account;
    }

    /** The limit for clients. */
    public long limitBytes() {
        return limitBytes;
    }

    /** The bytes that count towards the limit: all except those in the reserve. */
    public long usedBytes() {
        return usedBytes - Math.min(nodeBytes, reserveBytes);
    }

    /** The most that one decoded request or one encoded response of a client may take. */
    public long maxRequestBytes() {
        return limitBytes / REQUEST_PART;
    }

    /** Counts a client that was disconnected because its responses did not fit. */
    void countEviction() {
        evictions++;
    }

    /** The number of accounts that were evicted. */
    public long evictions() {
        return evictions;
    }

    /** Whether an account waits for memory. */
    public boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    /**
     * Evicts accounts if the budget is exhausted. An eviction closes connections and cancels their requests, so this
     * must not be called while a request is handled.
     */
    public void enforce() {
        if (isExhausted()) {
            probes.hit("memory.exhausted");
            // Frees more than is needed, so that a flood of small charges does not sort all accounts for each.
            MemorySurvey survey = new MemorySurvey(accounts, areNodesProtected());
            evict(survey.largest(Usage::bytes, usedBytes() - shortBytes - spareBytes));
        }
    }

    boolean hasSpace(boolean forNode, long bytes) {
        return forNode && areNodesProtected() ? usedBytes + bytes <= limitBytes + reserveBytes
                : usedBytes() + bytes <= shortBytes;
    }

    boolean isExhausted() {
        return usedBytes() > limitBytes;
    }

    /** Without an authorizer any client can claim to be a node, so the protection must end somewhere. */
    private boolean areNodesProtected() {
        return nodeBytes <= limitBytes / 2;
    }

    void add(boolean ofNode, long bytes) {
        usedBytes += bytes;
        if (ofNode) {
            nodeBytes += bytes;
        }
        if (heap != null && Math.abs(usedBytes - reportedBytes) > maxBytes / REPORTED_PART) {
            reportedBytes = usedBytes;
            heap.onUsageChanged();
        }
        if ((bytes > 0 ? usedBytes > limitBytes && isExhausted() : !waiters.isEmpty()) && !wake.armed()) {
            wake.startIn(0);
        }
    }

    void await(MemoryAccount account, long bytes, Runnable onSpace) {
        probes.hit("memory.waited");
        account.waits(1);
        waiters.add(new Waiter(account, bytes, onSpace));
        if (!retry.armed()) {
            retry.startIn(0);
        }
    }

    void close(MemoryAccount account) {
        accounts.remove(account);
    }

    /** Runs when the first account waits, and then periodically, because memory stalls as time passes. */
    private void evictStalled() {
        if (waiters.isEmpty()) {
            return;
        }
        retry.startIn(RETRY_NANOS);
        MemorySurvey survey = new MemorySurvey(accounts, areNodesProtected());
        waiters.sort(Comparator.comparingLong(waiter -> survey.userBytes(waiter.account)));
        long stalledExcess = survey.total(Usage::stalledBytes) - shortBytes / 2;
        long restingExcess = survey.total(Usage::restingBytes) - grantableBytes(shortBytes);
        if (stalledExcess > 0) {
            evict(survey.largest(Usage::stalledBytes, stalledExcess));
        } else if (restingExcess > 0) {
            evict(survey.largest(Usage::restingBytes, restingExcess));
        }
        serveWaiters(waiter -> survey.userBytes(waiter.account) + waiter.bytes <= spareBytes
                && usedBytes() + waiter.bytes <= shortBytes + spareBytes);
    }

    private void evict(List<MemoryAccount> victims) {
        for (MemoryAccount victim : victims) {
            // The eviction of one account can close others.
            if (victim.bytes() > 0) {
                probes.hit("memory.evicted");
                evictions++;
                victim.owner().evict();
            }
        }
    }

    /** A waiter that does not fit lets later ones pass, so that a large frame does not block small ones. */
    private void serveWaiters(Predicate<Waiter> fitsIntoSpare) {
        enforce();
        List<Waiter> earlier = waiters;
        waiters = new ArrayList<>();
        for (Waiter waiter : earlier) {
            if (waiter.account.isClosed()) {
                continue;
            }
            if (waiter.bytes == 0 ? !isExhausted()
                    : waiter.account.mayAllocate(waiter.bytes) || fitsIntoSpare.test(waiter)) {
                waiter.account.waits(-1);
                waiter.onSpace.run();
            } else {
                waiters.add(waiter);
            }
        }
    }
}
