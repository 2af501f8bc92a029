package dev.seedlog.simworld.disk;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Models which file pages a host has in memory, to find the reads that would block a shard on a real disk. Pages are
 * evicted in least recently used order, and a reboot empties the cache. Nothing is tracked until {@link #reset}.
 */
public final class SimPageCache {
    private static final int PAGE_BYTES = 4_096;

    private final Set<Page> pages = new LinkedHashSet<>();
    private final SortedSet<String> coldReads = new TreeSet<>();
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

    void evictAll() {
        pages.clear();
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
        int misses = load(file, position, length);
        coldPages += misses;
        if (misses > 0) {
            coldReads.add(path);
        }
    }

    /** Records a write or a prefetch. Returns the number of pages that were not cached. */
    public int load(SimFile file, long position, int length) {
        int misses = 0;
        long end = Math.min(file.size(), position + length);
        for (long number = position / PAGE_BYTES; maxPages > 0 && number * PAGE_BYTES < end; number++) {
            Page page = new Page(file, number);
            misses += pages.remove(page) ? 0 : 1;
            pages.add(page);
            if (pages.size() > maxPages) {
                pages.remove(pages.iterator().next());
            }
        }
        return misses;
    }
}
