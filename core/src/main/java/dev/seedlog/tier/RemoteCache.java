package dev.seedlog.tier;

import static java.util.Objects.requireNonNull;

import dev.seedlog.base.Nanos;
import dev.seedlog.env.HeapLoan;
import dev.seedlog.env.ShardEnv;
import dev.seedlog.env.Timer;
import dev.seedlog.env.store.StoreDone;
import dev.seedlog.env.store.StoreError;
import dev.seedlog.log.file.CorruptFileException;
import dev.seedlog.metric.BudgetMetrics;
import dev.seedlog.metric.MetricReport;
import dev.seedlog.tier.bucket.SegmentName;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The indexes, or the chunks, that a shard has read from the store or is reading. All readers of the same bytes share
 * one request and one copy.
 *
 * <p>An entry is not evicted before its reader had the time to come back for it. If such entries fill the cache,
 * further reads wait in order, and nothing is read ahead. So a fetch of many partitions is slow, but neither exhausts
 * the heap (KAFKA-19763) nor evicts its own reads.
 *
 * @param <T> the type of the values
 */
final class RemoteCache<T> {
    /** The time for which an entry stays after its last use, if its reader has not reached its end. */
    private static final long PINNED_NANOS = Nanos.ofSeconds(2);
    /** The same for an entry that was read to its end. A fetch may read twice before it responds. */
    private static final long CONSUMED_NANOS = Nanos.ofMillis(20);
    /** The limit of a pin that is renewed. Otherwise readers that repeat a fetch could keep the cache for ever. */
    private static final long MAX_PINNED_NANOS = Nanos.ofSeconds(10);
    /** A waiting read is dropped if no reader has asked for it for so long. */
    private static final long ABANDONED_NANOS = Nanos.ofSeconds(5);
    /** A cache without a reader for so long returns its memory. */
    private static final long IDLE_NANOS = Nanos.ofSeconds(60);
    private static final int MAX_WAITING = 1_000;
    private static final int ENTRY_BYTES = 256;
    /** Each entry counts for at least this part of the limit, because some operations visit them all. */
    private static final int MAX_ENTRIES = 2_048;
    /** The cache holds this many entries even above its limit, because a search by timestamp may need two. */
    private static final int MIN_ENTRIES = 2;

    private final ShardEnv env;
    private final long maxBytes;
    private final BrokerQuota quota;
    private final Supplier<TierSettings> settings;
    private final Consumer<T> onEvicted;
    private final Runnable onIdle;
    private final Timer timer;
    private final Timer idle;
    /** The memory above the limit. */
    private final HeapLoan loan;
    /** The entries that are loaded or being loaded, the least recently used one first. */
    private final Map<Key, Entry<T>> entries = new LinkedHashMap<>();
    private final Map<Key, Entry<T>> waiting = new LinkedHashMap<>();
    private long usedBytes;
    private long rejections;

    /**
     * The name of an entry.
     *
     * @param reader tells topics apart that were restored from the same segment
     * @param chunk the number of a chunk; 0 for an index
     */
    record Key(long reader, SegmentName segment, int chunk) implements Comparable<Key> {
        private static final Comparator<Key> ORDER =
                Comparator.comparingLong(Key::reader).thenComparing(Key::segment).thenComparingInt(Key::chunk);

        @Override
        public int compareTo(Key other) {
            return ORDER.compare(this, other);
        }
    }

    /**
     * Something to read.
     *
     * @param sizeBytes the bytes that count for the quota
     * @param onChanged called when it is loaded, or when a reader that still waits for it has to ask again
     */
    record Source<T>(Key key, long sizeBytes, long memoryBytes, Consumer<StoreDone<T>> read, Runnable onChanged) {
    }

    private static final class Entry<T> {
        private final Source<T> source;
        private final DamagedReads damagedReads = new DamagedReads();
        private @Nullable T value;
        private boolean isLoading;
        private long askedNanos;
        /** The end of its pin or, after a failure, of its backoff. */
        private long untilNanos;
        private long pinnedSinceNanos;
        private int failures;
        private @Nullable StoreError damage;

        private Entry(Source<T> source, long nowNanos) {
            this.source = source;
            this.askedNanos = nowNanos;
            this.untilNanos = nowNanos;
        }
    }

    RemoteCache(ShardEnv env, long maxBytes, BrokerQuota quota, Supplier<TierSettings> settings,
            Consumer<T> onEvicted, Runnable onIdle) {
        this.onIdle = onIdle;
        this.onEvicted = onEvicted;
        this.env = env;
        this.loan = new HeapLoan(env.shards());
        this.maxBytes = maxBytes;
        this.quota = quota;
        this.settings = settings;
        this.timer = env.timers().create("remote reads", this::loadWaiting);
        this.idle = env.timers().create("idle remote cache", this::clear);
    }

    /**
     * The value of an entry; null if it is not loaded yet.
     *
     * @throws CorruptFileException if the object was missing or damaged several times in a row
     */
    @Nullable T get(Source<T> source) {
        long now = env.clock().nanoTime();
        Entry<T> entry = entries.remove(source.key);
        if (entry != null) {
            entries.put(source.key, entry);
            entry.askedNanos = now;
            entry.untilNanos = now + PINNED_NANOS;
            idle.startIn(IDLE_NANOS);
            return entry.value;
        }
        entry = waiting.get(source.key);
        if (entry != null) {
            entry.askedNanos = now;
            if (entry.damage != null) {
                throw new CorruptFileException("an uploaded segment", entry.damage.toString());
            }
        } else if (waiting.size() < MAX_WAITING) {
            waiting.put(source.key, new Entry<>(source, now));
            timer.startIn(0);
        } else {
            rejections++;
        }
        return null;
    }

    /** The value of an entry if it is loaded. Otherwise it is read ahead, if that takes nothing from other readers. */
    @Nullable T readAhead(Source<T> source) {
        Entry<T> known = entries.get(source.key);
        if (known != null) {
            return known.value;
        }
        Entry<T> entry = new Entry<>(source, env.clock().nanoTime());
        if (waiting.isEmpty() && quota.waitNanos() == 0 && pinnedBytes() + chargedBytes(entry) <= maxBytes / 4 * 3
                && makeRoom(chargedBytes(entry))) {
            env.probes().hit("tier.read.ahead");
            load(entry);
        }
        return null;
    }

    /** A reader has reached the end of an entry. */
    void onConsumed(Key key) {
        Entry<T> entry = entries.get(key);
        if (entry != null) {
            entry.untilNanos = env.clock().nanoTime() + CONSUMED_NANOS;
        }
    }

    /** A reader still needs an entry, because it waits for the store. That time does not count for its pin. */
    void keep(Key key) {
        Entry<T> entry = entries.get(key);
        if (entry != null) {
            entry.pinnedSinceNanos = env.clock().nanoTime();
        }
    }

    private long chargedBytes(Entry<T> entry) {
        return Math.max(entry.source.memoryBytes + ENTRY_BYTES, maxBytes / MAX_ENTRIES);
    }

    private boolean isPinned(Entry<T> entry) {
        long now = env.clock().nanoTime();
        return entry.isLoading || entry.untilNanos - now > 0 && now - entry.pinnedSinceNanos < MAX_PINNED_NANOS;
    }

    private long pinnedBytes() {
        return entries.values().stream().filter(this::isPinned).mapToLong(this::chargedBytes).sum();
    }

    /** Evicts entries that are not pinned, and returns whether another one may be read. */
    private boolean makeRoom(long sizeBytes) {
        evictDownTo(maxBytes - sizeBytes);
        long excessBytes = usedBytes + sizeBytes - maxBytes;
        // The store has another copy while it reads.
        return excessBytes <= 0 || entries.size() < MIN_ENTRIES
                && loan.tryRaiseTo(excessBytes + sizeBytes, HeapLoan.Purpose.STORED_BATCH);
    }

    private void evictDownTo(long keptBytes) {
        Iterator<Entry<T>> oldest = entries.values().iterator();
        while (usedBytes > keptBytes && oldest.hasNext()) {
            Entry<T> entry = oldest.next();
            if (!isPinned(entry)) {
                oldest.remove();
                onEvicted.accept(requireNonNull(entry.value));
                usedBytes -= chargedBytes(entry);
            }
        }
        repay();
    }

    private void clear() {
        evictDownTo(0);
        onIdle.run();
    }

    private void repay() {
        if (loan.bytes() > 0
                && (usedBytes <= maxBytes || entries.values().stream().noneMatch(each -> each.isLoading))) {
            loan.lowerTo(Math.max(0, usedBytes - maxBytes));
        }
    }

    private void loadWaiting() {
        long now = env.clock().nanoTime();
        if (waiting.isEmpty()) {
            makeRoom(0);
        }
        long delayNanos = usedBytes > maxBytes ? PINNED_NANOS : Long.MAX_VALUE;
        boolean isBlocked = false;
        for (Entry<T> entry : List.copyOf(waiting.values())) {
            long backoffNanos = entry.untilNanos - now;
            if (backoffNanos > 0) {
                delayNanos = Math.min(delayNanos, backoffNanos);
            } else if (now - entry.askedNanos > ABANDONED_NANOS) {
                waiting.remove(entry.source.key);
                entry.source.onChanged.run();
            } else if (!isBlocked && quota.waitNanos() == 0 && makeRoom(chargedBytes(entry))) {
                waiting.remove(entry.source.key);
                load(entry);
            } else if (!isBlocked) {
                env.probes().hit(quota.waitNanos() > 0 ? "tier.read.throttled" : "tier.cache.full");
                isBlocked = true;
                delayNanos = Math.min(delayNanos, Math.max(CONSUMED_NANOS, quota.waitNanos()));
            }
        }
        if (delayNanos != Long.MAX_VALUE) {
            timer.startIn(delayNanos);
        }
    }

    private void load(Entry<T> entry) {
        entry.isLoading = true;
        entries.put(entry.source.key, entry);
        usedBytes += chargedBytes(entry);
        quota.take(entry.source.sizeBytes);
        entry.source.read.accept(StoreDone.of(value -> {
            entry.isLoading = false;
            entry.value = value;
            idle.startIn(IDLE_NANOS);
            repay();
            entry.pinnedSinceNanos = env.clock().nanoTime();
            entry.untilNanos = entry.pinnedSinceNanos + PINNED_NANOS;
            if (usedBytes > maxBytes && !timer.armed()) {
                // Entries above the limit stay only while they are pinned.
                timer.startIn(PINNED_NANOS);
            }
            entry.source.onChanged.run();
        }, error -> onFailed(entry, error)));
    }

    private void onFailed(Entry<T> entry, StoreError error) {
        entry.isLoading = false;
        entries.remove(entry.source.key);
        usedBytes -= chargedBytes(entry);
        repay();
        entry.damage = entry.damagedReads.confirms(error) ? error : null;
        entry.untilNanos = env.clock().nanoTime()
                + Math.min(ABANDONED_NANOS, settings.get().backoffNanosAfter(++entry.failures));
        waiting.put(entry.source.key, entry);
        timer.startIn(0);
        entry.source.onChanged.run();
    }

    void report(MetricReport report, String resource) {
        BudgetMetrics.report(report, resource, pinnedBytes(), maxBytes, rejections);
        report.gauge(BudgetMetrics.name("Waiting", resource), waiting.size());
    }

    void stop() {
        timer.stop();
        idle.stop();
        waiting.clear();
    }
}
