package dev.seedlog.simworld.disk;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Models which file pages a host has in memory, to find the reads that would block a shard on a real disk. Pages are
 * evicted in least recently used order, and a reboot empties the cache. Nothing is tracked until {@link #reset}.
 */
public final class SimPageCache {
    private static final int PAGE_BYTES = 4_096;

    private final Set<Page> pages = new LinkedHashSet<>();
    private final SortedSet<String> coldReads = new TreeSet<>();
    /** The pages that the running process has written or prefetched. Tracked only for an observer. */
    private final Set<Page> prepared = new LinkedHashSet<>();
    private @Nullable Consumer<String> observer;
    private long maxPages;
    private long coldPages;

    private record Page(SimFile file, long number) {
    }

    /** Empties the cache, sets its capacity, and forgets earlier cold reads. */
    public void reset(long capacityBytes) {
        maxPages = capacityBytes / PAGE_BYTES;
        coldReads.clear();
        coldPages = 0;
        evictAll();
    }

    /** Empties the cache, as memory pressure from another process would. */
    public void evictAll() {
        pages.clear();
    }

    /**
     * Reports the path of each synchronous read of a page that the running process has neither written nor prefetched.
     * Such a page is cached only by luck.
     */
    public void observeUnpreparedReads(Consumer<String> paths) {
        observer = paths;
    }

    /** A new process cannot know what its predecessor has left in the cache. */
    public void onProcessStarted() {
        prepared.clear();
    }

    /** Whether the running process may have written or prefetched any page of a range. True without an observer. */
    boolean isAnyPrepared(SimFile file, long position, int length) {
        return observer == null || LongStream.rangeClosed(position / PAGE_BYTES, (position + length - 1) / PAGE_BYTES)
                .anyMatch(number -> prepared.contains(new Page(file, number)));
    }

    /** The paths of the files from which a shard has read an uncached page. */
    public List<String> coldReads() {
        return List.copyOf(coldReads);
    }

    /** The number of uncached pages that shards have read. */
    public long coldPages() {
        return coldPages;
    }

    /** Records a synchronous read. */
    public void read(SimFile file, String path, long position, int length) {
        int misses = touch(file, position, length, page -> {
            if (observer != null && !prepared.contains(page)) {
                observer.accept(path);
            }
        });
        coldPages += misses;
        if (misses > 0) {
            coldReads.add(path);
        }
    }

    /** Records a write or a prefetch. */
    public void load(SimFile file, long position, int length) {
        touch(file, position, length, observer == null ? page -> {} : prepared::add);
    }

    /** Returns the number of pages that were not cached. */
    private int touch(SimFile file, long position, int length, Consumer<Page> visitor) {
        int misses = 0;
        long end = Math.min(file.size(), position + length);
        if (end <= position) {
            return 0;
        }
        for (long number = position / PAGE_BYTES; maxPages > 0 && number * PAGE_BYTES < end; number++) {
            Page page = new Page(file, number);
            visitor.accept(page);
            misses += pages.remove(page) ? 0 : 1;
            pages.add(page);
            if (pages.size() > maxPages) {
                pages.remove(pages.iterator().next());
            }
        }
        return misses;
    }
}
