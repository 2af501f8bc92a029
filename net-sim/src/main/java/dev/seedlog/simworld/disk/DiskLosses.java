package dev.seedlog.simworld.disk;

/**
 * Counts the data that a disk has lost in simulated power failures. A run without such losses has not tested recovery.
 */
public final class DiskLosses {

    private long sectorsKept;
    private long sectorsDropped;
    private long sectorsTorn;
    private long bytesCutAway;
    private long entriesUndone;
    private long truncationsUndone;

    public DiskLosses() {
    }

    /** Unflushed sectors that were kept. */
    public long sectorsKept() {
        return sectorsKept;
    }

    /** Unflushed sectors that have their old content again, or zeros. */
    public long sectorsDropped() {
        return sectorsDropped;
    }

    /** Torn sectors: a part of them is new and a part old. */
    public long sectorsTorn() {
        return sectorsTorn;
    }

    /** The number of unflushed bytes by which files became shorter. */
    public long bytesCutAway() {
        return bytesCutAway;
    }

    /** Unflushed creations, renames and deletions that were undone. */
    public long entriesUndone() {
        return entriesUndone;
    }

    /** Truncations that were undone. */
    public long truncationsUndone() {
        return truncationsUndone;
    }

    void sectorKept() {
        sectorsKept++;
    }

    void sectorDropped() {
        sectorsDropped++;
    }

    void sectorTorn() {
        sectorsTorn++;
    }

    void cutAway(long bytes) {
        bytesCutAway += Math.max(0, bytes);
    }

    void entryUndone() {
        entriesUndone++;
    }

    void truncationUndone() {
        truncationsUndone++;
    }
}
