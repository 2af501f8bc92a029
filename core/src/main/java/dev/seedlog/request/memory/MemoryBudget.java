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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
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
 * <p><b>A charge belongs to the memory, not to the connection.</b> Work that is queued for another event loop or a
 * later iteration <em>retains</em> its request's memory ({@link Retainable}), which stays charged even if the client
 * disconnects. Eviction cannot free retained memory, so it is limited at admission instead: a user's next request waits
 * while the user retains too much in relation to the memory that is still free. For example, if a shard falls behind, a
 * producer's queued batches can fill a third of the budget. The producer then waits, and reconnecting does not help.
 *
 * <p>Connections from other cluster nodes can use reserve memory beyond the budget's normal size, so that clients
 * cannot block replication or the metadata quorum.
 *
 * <p>A single allocation larger than a quarter of the budget is reserved from the node's heap as a {@link
 * HeapReservation}, and does not count against this budget.
 */
public final class MemoryBudget {
    /** Requests up to this size, such as heartbeats, are the last requests to be delayed. */
    public static final int SMALL_REQUEST_BYTES = 1024;
    /** A request that waits for longer than this counts as stalled, so that it can be evicted for other requests. */
    public static final long STALLED_REQUEST_NANOS = Nanos.ofSeconds(3);

    private static final int HEADROOM_PART = 8;
    private static final int RESERVE_PART = 8;
    private static final int REQUEST_PART = 4;
    private static final long RETRY_NANOS = Nanos.ofMillis(100);
    private static final int OVERDUE_RETRIES = 5;
    private static final int REPORTED_PART = 16;
    private static final long MIN_RESERVATION_BYTES = 1024 * 1024;

    private final long maxBytes;
    private final long reserveBytes;
    private final Probes probes;
    private final Timers timers;
    private final Timer wake;
    private final Timer retry;
    private final DecodedRequests decoded;
    private final Set<MemoryAccount> accounts = new LinkedHashSet<>();
    /** The retained bytes of each user who has any. */
    private final Map<String, Long> retainedByUser = new LinkedHashMap<>();
    private List<Waiter> waiters = new ArrayList<>();
    /** The requests that wait for earlier work to complete, by their account or queue, in arrival order. */
    private final Map<Object, Admission> admissions = new LinkedHashMap<>();
    private long limitBytes;
    private long shortBytes;
    /** The part of the last eighth that small users may wait for, so that large ones cannot starve them. */
    private long spareBytes;
    private long usedBytes;
    private long nodeBytes;
    /** The part of {@link #usedBytes} that is retained. */
    private long retainedBytes;
    /** The part of {@link #retainedBytes} in closed accounts. */
    private long closedBytes;
    private long evictions;
    /** Counts the periodic checks of the waiters, to tell how long each has waited. */
    private long retries;
    private @Nullable NodeHeap heap;
    private long reportedBytes;

    /** An account that is waiting for the given number of bytes to become available. */
    private record Waiter(MemoryAccount account, long bytes, Runnable onSpace, long sinceRetry) {
    }

    /** A request that waits to be started. */
    private record Admission(BooleanSupplier isAdmitted, Runnable then) {
    }

    public MemoryBudget(long limitBytes, Timers timers, Probes probes) {
        this.maxBytes = limitBytes;
        this.reserveBytes = limitBytes / RESERVE_PART;
        this.probes = probes;
        this.timers = timers;
        this.decoded = new DecodedRequests(timers);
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

    /** The memory that queued work retains. */
    public long retainedBytes() {
        return retainedBytes;
    }

    /**
     * The memory above the limit that eviction must free; negative below the limit. Closed accounts are left out, so
     * that no client is evicted for memory that is about to be released.
     */
    public long excessBytes() {
        return usedBytes() - closedBytes - limitBytes;
    }

    /** Whether at least seven eighths of the budget are in use. */
    public boolean isShort() {
        return !hasSpace(false, 0);
    }

    /** The number of accounts that were evicted. */
    public long evictions() {
        return evictions;
    }

    /** Whether an account waits for memory. */
    public boolean hasWaiters() {
        return !waiters.isEmpty() || !admissions.isEmpty();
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
            evict(survey.largest(Usage::bytes, usedBytes() - closedBytes - shortBytes - spareBytes));
        }
    }

    boolean hasSpace(boolean forNode, long bytes) {
        return forNode && areNodesProtected()
                ? nodeBytes + bytes <= reserveBytes || usedBytes + bytes <= limitBytes + reserveBytes
                : usedBytes() + bytes <= shortBytes;
    }

    boolean isExhausted() {
        return excessBytes() > 0;
    }

    /**
     * A user's allowance shrinks as the budget fills up, so that some memory is always left for other users (Choudhury
     * and Hahne, "Dynamic queue length thresholds for shared-memory packet switches", 1998). Small requests have a
     * larger allowance, so that heartbeats and Metadata requests continue while the same user's batches wait.
     */
    boolean mayStartRequest(MemoryAccount account, int requestBytes) {
        if (account.isOfNode() && areNodesProtected()) {
            return true;
        }
        long freeBytes = Math.max(0, limitBytes - usedBytes());
        long allowedBytes =
                requestBytes <= SMALL_REQUEST_BYTES && freeBytes > 0 ? limitBytes - retainedBytes : freeBytes / 2;
        return retainedBytes <= allowedBytes
                || retainedBytes < limitBytes && retainedByUser.getOrDefault(account.user(), 0L) <= allowedBytes;
    }

    /** Whether a user may start another large request, other than a Produce request ({@link DecodedRequests}). */
    public boolean mayDecodeLargeRequest(String user) {
        return decoded.mayStartAnother(user, limitBytes - usedBytes());
    }

    DecodedRequests decoded() {
        return decoded;
    }

    /** A user who is close to the allowance must not overtake waiting requests, which could otherwise starve. */
    boolean mustQueue(MemoryAccount account, int requestBytes) {
        return requestBytes > SMALL_REQUEST_BYTES && !admissions.isEmpty() && !account.isOfNode()
                && retainedByUser.getOrDefault(account.user(), 0L) >= (limitBytes - usedBytes()) / HEADROOM_PART;
    }

    /** Whether memory is so low that connections should avoid reading bytes that would have to wait. */
    public boolean isContended() {
        return !waiters.isEmpty() || !admissions.isEmpty() && usedBytes() > limitBytes / 2;
    }

    /** Checks the conditions of {@link #awaitAdmission} in the next event loop iteration. */
    public void retryAdmissions() {
        if (!admissions.isEmpty() && !wake.armed()) {
            wake.startIn(0);
        }
    }

    /** Without an authorizer any client can claim to be a node, so the protection must end somewhere. */
    private boolean areNodesProtected() {
        return nodeBytes <= limitBytes / 2;
    }

    void countAsNode(long bytes) {
        nodeBytes += bytes;
    }

    void add(MemoryAccount account, long bytes, long moreRetainedBytes) {
        usedBytes += bytes;
        nodeBytes += account.isOfNode() ? bytes : 0;
        closedBytes += account.isClosed() ? bytes : 0;
        if (moreRetainedBytes != 0) {
            retainedBytes += moreRetainedBytes;
            probes.load().retainedMemoryChanged(moreRetainedBytes, retainedBytes);
            retainedByUser.merge(account.retainingUser(), moreRetainedBytes,
                    (before, more) -> before + more == 0 ? null : before + more);
        }
        if (heap != null && Math.abs(usedBytes - reportedBytes) > maxBytes / REPORTED_PART) {
            reportedBytes = usedBytes;
            heap.onUsageChanged();
        }
        if ((bytes > 0 ? usedBytes > limitBytes && isExhausted() : hasWaiters()) && !wake.armed()) {
            wake.startIn(0);
        }
    }

    void await(MemoryAccount account, long bytes, Runnable onSpace) {
        probes.hit("memory.waited");
        account.beginWait();
        waiters.add(new Waiter(account, bytes, onSpace, retries));
        if (!retry.armed()) {
            retry.startIn(0);
        }
    }

    /**
     * Runs a callback once, in a later event loop iteration, when completed work has made a condition true. Such a wait
     * causes no evictions.
     *
     * @param waiter identifies the wait. If it is an account, closing the account cancels the wait.
     */
    public void awaitAdmission(Object waiter, BooleanSupplier isAdmitted, Runnable then) {
        probes.hit("memory.admission-waited");
        admissions.put(waiter, new Admission(isAdmitted, then));
        retryAdmissions();
        if (!retry.armed()) {
            retry.startIn(RETRY_NANOS);
        }
    }

    void close(MemoryAccount account) {
        accounts.remove(account);
        admissions.remove(account);
        closedBytes += account.budgetBytes();
    }

    /** Runs when the first account waits, and then periodically, because memory stalls as time passes. */
    private void evictStalled() {
        waiters.removeIf(waiter -> waiter.account.isClosed());
        if (hasWaiters()) {
            retry.startIn(RETRY_NANOS);
        }
        if (waiters.isEmpty()) {
            admitRequests();
            return;
        }
        MemorySurvey survey = new MemorySurvey(accounts, areNodesProtected());
        waiters.sort(Comparator.comparingLong(waiter -> survey.userBytes(waiter.account)));
        long stalledExcess = survey.total(Usage::stalledBytes) - shortBytes / 2;
        long restingExcess = survey.total(Usage::restingBytes) - grantableBytes(shortBytes);
        if (stalledExcess > 0) {
            evict(survey.largest(Usage::stalledBytes, stalledExcess));
        } else if (restingExcess > 0) {
            evict(survey.largest(Usage::restingBytes, restingExcess));
        }
        serveSmallUsers(survey);
        retries++;
    }

    /**
     * Keeps a large user's backlog from starving other users, who may use the spare memory. If one user dominates the
     * budget, users with less than half as much may also exceed the limit a little after half a second, which evicts
     * the dominant user.
     */
    private void serveSmallUsers(MemorySurvey survey) {
        long dominantBytes = survey.maxUserBytes() > limitBytes / REQUEST_PART ? survey.maxUserBytes() : 0;
        long untilBytes = usedBytes() + spareBytes;
        serveWaiters(waiter -> {
            long userBytes = survey.userBytes(waiter.account) + waiter.bytes;
            return userBytes <= spareBytes && usedBytes() + waiter.bytes <= shortBytes + spareBytes
                    || userBytes <= dominantBytes / 2 && usedBytes() < untilBytes
                            && retries - waiter.sinceRetry >= OVERDUE_RETRIES;
        });
    }

    private void evict(List<MemoryAccount> victims) {
        for (MemoryAccount victim : victims) {
            // The eviction of one account can close others.
            if (!victim.isClosed() && victim.bytes() > 0) {
                probes.hit("memory.evicted");
                evictions++;
                victim.owner().evict();
            }
        }
    }

    private void admitRequests() {
        for (Object waiter : List.copyOf(admissions.keySet())) {
            Admission admission = admissions.get(waiter);
            if (admission != null && admission.isAdmitted.getAsBoolean()) {
                admissions.remove(waiter);
                admission.then.run();
            }
        }
    }

    /** A waiter that does not fit lets later ones pass, so that a large frame does not block small ones. */
    private void serveWaiters(Predicate<Waiter> fitsIntoSpare) {
        enforce();
        admitRequests();
        List<Waiter> earlier = waiters;
        waiters = new ArrayList<>();
        for (Waiter waiter : earlier) {
            if (waiter.account.isClosed()) {
                continue;
            }
            if (waiter.bytes == 0 ? !isExhausted()
                    : waiter.account.mayAllocate(waiter.bytes) || fitsIntoSpare.test(waiter)) {
                waiter.account.grant(waiter.bytes, waiter.onSpace);
            } else {
                waiters.add(waiter);
            }
        }
    }
}
