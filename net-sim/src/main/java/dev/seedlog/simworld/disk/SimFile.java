package dev.seedlog.simworld.disk;

import static java.util.Objects.requireNonNull;

import dev.seedlog.env.DiskLock;
import dev.seedlog.env.RandomSource;
import dev.seedlog.simworld.engine.Hits;
import dev.seedlog.simworld.engine.RandomValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A simulated file. Tracks the content in the page cache, and which data is durable.
 *
 * <p>Each flush has a baseline, which is the file's content at the time the flush was requested. The baseline becomes
 * durable when the flush completes. Baselines are copy-on-write: a sector's old content is saved the first time the
 * sector is written after a baseline. Appending therefore costs one saved sector per flush.
 */
public final class SimFile extends Inode {

    /** The unit that a disk writes atomically, unless it tears the sector. */
    static final int SECTOR_BYTES = 512;

    private final Pages pages = new Pages();
    private final NavigableMap<Long, TreeMap<Long, byte[]>> images = new TreeMap<>();
    private final List<Baseline> asked = new ArrayList<>();
    private long size;
    private long lastModifiedMs;
    private long truncations;
    private long baselines;
    private long durableBaseline;
    private long durableSize;
    private long sizeAtLastBaseline;
    private @Nullable CutTail cutTail;
    private boolean flushesLie;
    private @Nullable DiskLock lock;
    private final List<Corruption> corruptions = new ArrayList<>(0);

    /**
     * Corrupt ranges that were written again. The new bytes can equal the corrupt bytes by chance.
     */
    private final List<Corruption> rewritten = new ArrayList<>(0);
    /** The positions of the sectors that cannot be read until they are written. */
    private final TreeSet<Long> badSectors = new TreeSet<>();

    /** A corrupt byte range, its original content, and the kind of fault that corrupted it. */
    private record Corruption(long position, byte[] sound, byte[] corrupted, Hits.Kind kind) {
        private boolean touches(long from, int length) {
            return position < from + length && from < position + corrupted.length;
        }
    }

    /** A flush in progress: its sequence number, and the file size when the flush was requested. */
    private static final class Baseline {
        private final long number;
        private long size;

        private Baseline(long number, long size) {
            this.number = number;
            this.size = size;
        }
    }

    /**
     * Data removed by a truncation. Until both the file and its directory have been flushed, a power failure may make
     * the data reappear.
     */
    private static final class CutTail {
        private final long from;
        private final byte[] bytes;
        private final long firstBaselineThatKnows;
        private boolean fileFlushed;
        private boolean directoryFlushed;

        private CutTail(long from, byte[] bytes, long firstBaselineThatKnows) {
            this.from = from;
            this.bytes = bytes;
            this.firstBaselineThatKnows = firstBaselineThatKnows;
        }

        private long end() {
            return from + bytes.length;
        }
    }

    /** The file's state before a truncation, saved so that the truncation can be undone. */
    public record Truncation(long size, byte[] tail, long durableSize, long sizeAtLastBaseline,
            @Nullable CutTail cutTail,
            Map<Long, TreeMap<Long, byte[]>> images) {
    }

    public long size() {
        return size;
    }

    /** The host's wall clock time at the last write. A power failure does not change it. */
    public long lastModifiedMs() {
        return lastModifiedMs;
    }

    public void setLastModifiedMs(long epochMs) {
        lastModifiedMs = epochMs;
    }

    public long truncations() {
        return truncations;
    }

    /** Locks the file. Returns null if it is locked already. */
    public @Nullable DiskLock tryLock() {
        if (lock != null) {
            return null;
        }
        lock = new DiskLock() {
            @Override
            public void release() {
                // A later lock of the file is not this one.
                if (lock == this) {
                    lock = null;
                }
            }
        };
        return lock;
    }

    public int read(long position, MutableDirectBuffer target, int offset, int length) {
        int count = (int) Math.max(0, Math.min(length, size - position));
        pages.read(position, target, offset, count);
        return count;
    }

    public byte[] bytes(long position, int length) {
        return pages.read(position, length);
    }

    public void write(long position, DirectBuffer source, int offset, int length) {
        keepImages(position, position + length);
        pages.write(position, source, offset, length);
        if (!badSectors.isEmpty()) {
            badSectors.subSet(position - position % SECTOR_BYTES, position + length).clear();
        }
        for (int i = 0; i < corruptions.size(); i++) {
            if (corruptions.get(i).position >= size && corruptions.get(i).touches(position, length)) {
                rewritten.add(corruptions.get(i));
            }
        }
        size = Math.max(size, position + length);
    }

    public void write(long position, byte[] bytes, int offset, int length) {
        keepImages(position, position + length);
        pages.write(position, bytes, offset, length);
    }

    /** Undoes an append, or its last part. */
    public void shrink(long to) {
        pages.clearFrom(to);
        size = to;
    }

    /**
     * Truncates the file.
     *
     * @return the state to undo it
     */
    public Truncation truncate(long to) {
        byte[] tail = pages.read(to, (int) (size - to));
        long firstWhole = (to + SECTOR_BYTES - 1) / SECTOR_BYTES;
        NavigableMap<Long, TreeMap<Long, byte[]>> cutImages = images.tailMap(firstWhole, true);
        Truncation before = new Truncation(size, tail, durableSize, sizeAtLastBaseline, cutTail,
                new TreeMap<>(cutImages));
        cutImages.clear();
        badSectors.tailSet(to).clear();
        if (size > to || cutTail != null) {
            cutTail = new CutTail(to, tailWithOlder(to, tail), baselines + 1);
        }
        pages.clearFrom(to);
        size = to;
        durableSize = Math.min(durableSize, to);
        sizeAtLastBaseline = Math.min(sizeAtLastBaseline, to);
        asked.forEach(baseline -> baseline.size = Math.min(baseline.size, to));
        truncations++;
        return before;
    }

    /** Undoes a truncation that no flush has covered. */
    public void untruncate(Truncation before) {
        rewritten.clear();
        pages.write(size, before.tail, 0, before.tail.length);
        size = before.size;
        durableSize = before.durableSize;
        sizeAtLastBaseline = before.sizeAtLastBaseline;
        cutTail = before.cutTail;
        images.putAll(before.images);
        truncations++;
    }

    private byte[] tailWithOlder(long from, byte[] tail) {
        if (cutTail == null || cutTail.end() <= from + tail.length) {
            return tail;
        }
        byte[] joined = new byte[(int) (cutTail.end() - from)];
        long olderFrom = Math.max(from, cutTail.from);
        System.arraycopy(cutTail.bytes, (int) (olderFrom - cutTail.from), joined, (int) (olderFrom - from),
                (int) (cutTail.end() - olderFrom));
        System.arraycopy(tail, 0, joined, 0, tail.length);
        return joined;
    }

    /**
     * Starts a flush.
     *
     * @return the number of its baseline
     */
    public long beginFlush() {
        baselines++;
        sizeAtLastBaseline = size;
        asked.add(new Baseline(baselines, size));
        return baselines;
    }

    /** Completes a flush: its baseline is durable, unless an earlier flush has failed. */
    public void flushed(long number) {
        Baseline done = null;
        for (Baseline baseline : asked) {
            if (baseline.number == number) {
                done = baseline;
            }
        }
        asked.removeIf(baseline -> baseline.number == number);
        if (done == null || flushesLie || number < durableBaseline) {
            return;
        }
        durableBaseline = number;
        durableSize = Math.max(durableSize, done.size);
        images.values().removeIf(bySector -> {
            bySector.headMap(number, false).clear();
            return bySector.isEmpty();
        });
        if (cutTail != null && number >= cutTail.firstBaselineThatKnows) {
            cutTail.fileFlushed = true;
            forgetTailIfDurable();
        }
    }

    /**
     * Records a failed flush. The unflushed data never becomes durable, although later flushes succeed: the operating
     * system marks pages as clean even if it could not write them.
     */
    public void flushFailed(long number) {
        asked.removeIf(baseline -> baseline.number == number);
        flushesLie = true;
    }

    /** The state of truncations that a flush of the directory covers. */
    public @Nullable Object cutTail() {
        return cutTail;
    }

    /** A flush of the directory has ended, which was requested in this state. */
    public void directoryFlushed(Object tailThen) {
        if (cutTail != null && cutTail == tailThen) {
            cutTail.directoryFlushed = true;
            forgetTailIfDurable();
        }
    }

    private void forgetTailIfDurable() {
        if (requireCutTail().fileFlushed && requireCutTail().directoryFlushed) {
            cutTail = null;
        }
    }

    /** The content that the last successful flush covers. */
    byte[] durablePrefix() {
        return pages.read(0, (int) Math.min(durableSize, size));
    }

    /** Applies a power failure. */
    public void powerCut(RandomSource random, DiskLosses losses) {
        boolean tailBack = cutTail != null && random.nextInt(2) == 0;
        if (tailBack) {
            rewritten.clear();
            losses.truncationUndone();
        }
        long endOfSectors = cutEnd(random);
        writeBack(dirtySectors(endOfSectors), endOfSectors, tailBack, random, losses);
        losses.cutAway(size - endOfSectors);
        shrinkTo(endOfSectors, tailBack);
        replaced();
    }

    /** Gives each unflushed sector the content that it has after a power failure. */
    private void writeBack(List<Long> sectors, long end, boolean tailBack, RandomSource random, DiskLosses losses) {
        if (sectors.isEmpty()) {
            return;
        }
        TornSectors torn = new TornSectors(random, losses, sectors.size());
        for (long sector : sectors) {
            long start = sector * SECTOR_BYTES;
            byte[] content = torn.next(pages.read(start, SECTOR_BYTES), durableSector(sector, tailBack));
            pages.write(start, content, 0, (int) Math.min(SECTOR_BYTES, end - start));
        }
    }

    /** Makes the content durable on a new disk. */
    void replaced() {
        images.clear();
        asked.clear();
        durableBaseline = baselines;
        durableSize = size;
        sizeAtLastBaseline = size;
        cutTail = null;
        flushesLie = false;
    }

    /** Flips bits of a byte permanently. */
    void corrupt(long position, int mask) {
        byte[] bytes = pages.read(position, 1);
        bytes[0] ^= (byte) mask;
        pages.write(position, bytes, 0, 1);
    }

    /** Flips bits of a byte until the file is {@linkplain #repair repaired}. */
    void rot(long position, int mask) {
        byte[] sound = pages.read(position, 1);
        corrupt(new Corruption(position, sound, new byte[] {(byte) (sound[0] ^ mask)}, Hits.Kind.BIT_ROT));
    }

    /** Overwrites bytes with a misdirected write until the file is {@linkplain #repair repaired}. */
    void corrupt(long position, byte[] misdirected) {
        corrupt(
                new Corruption(position, pages.read(position, misdirected.length), misdirected, Hits.Kind.MISDIRECTED));
    }

    private void corrupt(Corruption corruption) {
        // An overwritten corruption must not come back because the new corruption happens to have the same bytes.
        corruptions.stream().filter(earlier -> earlier.touches(corruption.position, corruption.corrupted.length))
                .filter(earlier -> leftOf(earlier) == 0).forEach(rewritten::add);
        corruptions.add(corruption);
        pages.write(corruption.position, corruption.corrupted, 0, corruption.corrupted.length);
    }

    /** Makes the sector with this byte unreadable. */
    void breakSector(long position) {
        badSectors.add(position - position % SECTOR_BYTES);
    }

    boolean hasBadSector(long position, int length) {
        Long last = badSectors.lower(position + length);
        return length > 0 && last != null && last + SECTOR_BYTES > position;
    }

    /** The fault that has corrupted bytes in this range. */
    Hits.@Nullable Kind corruptionAt(long position, int length) {
        for (Corruption corruption : corruptions) {
            if (corruption.touches(position, length)) {
                return corruption.kind;
            }
        }
        return null;
    }

    /** Repairs corrupt bytes that were not overwritten in the meantime. */
    void repair() {
        for (Corruption corruption : corruptions) {
            pages.write(corruption.position, corruption.sound, 0, leftOf(corruption));
            repairImages(corruption);
        }
        corruptions.clear();
        rewritten.clear();
        badSectors.clear();
    }

    /** Whether the file is corrupt at or after a position. */
    boolean isCorruptFrom(long position) {
        return badSectors.higher(position - SECTOR_BYTES) != null || corruptions.stream()
                .anyMatch(corruption -> leftOf(corruption) > Math.max(0, position - corruption.position));
    }

    /** The content without injected corruption. */
    byte[] soundBytes() {
        byte[] bytes = bytes(0, (int) size);
        for (Corruption corruption : corruptions) {
            System.arraycopy(corruption.sound, 0, bytes, (int) Math.min(size, corruption.position), leftOf(corruption));
        }
        return bytes;
    }

    /** The number of corrupt bytes that were not overwritten. */
    private int leftOf(Corruption corruption) {
        if (rewritten.contains(corruption)) {
            return 0;
        }
        int length = (int) Math.max(0, Math.min(corruption.corrupted.length, size - corruption.position));
        byte[] there = pages.read(corruption.position, length);
        return Arrays.equals(there, 0, length, corruption.corrupted, 0, length) ? length : 0;
    }

    /** Also repairs the saved sectors, which a power failure would restore. */
    private void repairImages(Corruption corruption) {
        long end = corruption.position + corruption.sound.length;
        images.subMap(corruption.position / SECTOR_BYTES, true, end / SECTOR_BYTES, true)
                .forEach((sector, bySector) -> {
                    long start = sector * SECTOR_BYTES;
                    int from = (int) (Math.max(start, corruption.position) - start);
                    int source = (int) (start + from - corruption.position);
                    for (byte[] image : bySector.values()) {
                        int length = (int) Math.max(0, Math.min(image.length, end - start) - from);
                        if (Arrays.equals(image, from, from + length, corruption.corrupted, source, source + length)) {
                            System.arraycopy(corruption.sound, source, image, from, length);
                        }
                    }
                });
    }

    /**
     * The durable content of a sector from a position on. Bytes that are not durable are zeros or were removed by a
     * truncation.
     */
    private byte[] durableSector(long sector, boolean tailBack) {
        long start = sector * SECTOR_BYTES;
        byte[] content = tailBack ? fromCutTail(start) : new byte[SECTOR_BYTES];
        int durable = (int) Math.max(0, Math.min(SECTOR_BYTES, durableSize - start));
        if (durable > 0) {
            TreeMap<Long, byte[]> ofSector = images.get(sector);
            Map.Entry<Long, byte[]> image = ofSector == null ? null : ofSector.ceilingEntry(durableBaseline);
            byte[] source = image == null ? pages.read(start, SECTOR_BYTES) : image.getValue();
            System.arraycopy(source, 0, content, 0, durable);
        }
        return content;
    }

    private byte[] fromCutTail(long start) {
        byte[] content = new byte[SECTOR_BYTES];
        long from = Math.max(start, requireCutTail().from);
        long to = Math.min(start + SECTOR_BYTES, requireCutTail().end());
        if (from < to) {
            System.arraycopy(requireCutTail().bytes, (int) (from - requireCutTail().from), content,
                    (int) (from - start),
                    (int) (to - from));
        }
        return content;
    }

    private void shrinkTo(long end, boolean tailBack) {
        pages.clearFrom(end);
        size = end;
        if (tailBack && requireCutTail().end() > end) {
            long from = Math.max(end, requireCutTail().from);
            pages.write(from, requireCutTail().bytes, (int) (from - requireCutTail().from),
                    (int) (requireCutTail().end() - from));
            size = requireCutTail().end();
        }
    }

    private long cutEnd(RandomSource random) {
        if (size <= durableSize) {
            return size;
        }
        return switch (random.nextInt(4)) {
            case 0 -> durableSize;
            case 1 -> RandomValues.between(random, durableSize, size);
            default -> size;
        };
    }

    /** The sectors below {@code end} that may differ from their durable content, in order. */
    private List<Long> dirtySectors(long end) {
        List<Long> dirty = new ArrayList<>();
        long firstUndurable = durableSize / SECTOR_BYTES;
        images.forEach((sector, ofSector) -> {
            if (sector < firstUndurable && ofSector.ceilingKey(durableBaseline) != null) {
                dirty.add(sector);
            }
        });
        for (long sector = firstUndurable; sector * SECTOR_BYTES < end && size > durableSize; sector++) {
            dirty.add(sector);
        }
        if (size <= durableSize && images.containsKey(firstUndurable)) {
            dirty.add(firstUndurable);
        }
        return dirty;
    }

    /** Saves the old content of sectors that are written for the first time after a baseline. */
    private void keepImages(long from, long to) {
        long end = Math.min(to, sizeAtLastBaseline);
        for (long sector = from / SECTOR_BYTES; sector * SECTOR_BYTES < end; sector++) {
            images.computeIfAbsent(sector, unseen -> new TreeMap<>());
            TreeMap<Long, byte[]> ofSector = images.get(sector);
            if (!ofSector.containsKey(baselines)) {
                ofSector.put(baselines, pages.read(sector * SECTOR_BYTES, SECTOR_BYTES));
            }
        }
    }

    /** The tail of the last truncation, until that is durable. */
    private CutTail requireCutTail() {
        return requireNonNull(cutTail);
    }
}
