package dev.seedlog.raft;

import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the voter sets and kraft.version values from the log's control records, by offset, so that a truncation can
 * restore the previous values. If the log has no such records, the statically configured voters apply.
 */
public final class ControlHistory {

    /** The first kraft.version with voter sets in the log (KIP-853). */
    public static final int DYNAMIC_VOTERS_VERSION = 1;

    private final VoterSet staticVoters;
    private final TreeMap<Long, VoterSet> voters = new TreeMap<>();
    private final TreeMap<Long, Integer> versions = new TreeMap<>();

    /** A history for a log without control records. */
    public ControlHistory(VoterSet staticVoters) {
        this.staticVoters = staticVoters;
    }

    /** Adds a control record at the end of the log. */
    public void add(ControlRecord control) {
        if (control instanceof ControlRecord.Voters change) {
            voters.put(change.offset(), change.voters());
        } else if (control instanceof ControlRecord.Version change) {
            versions.put(change.offset(), change.kraftVersion());
        }
    }

    /** The latest voter set. */
    public VoterSet lastVoters() {
        return last(voters, staticVoters);
    }

    /** The offset of the latest voter set; -1 if it is from the snapshot written by the format command, or static. */
    public long lastVotersOffset() {
        return voters.isEmpty() ? -1 : voters.lastKey();
    }

    /** The voter set in effect just before {@code offset}. */
    public VoterSet votersBefore(long offset) {
        Map.Entry<Long, VoterSet> entry = voters.lowerEntry(offset);
        return entry == null ? staticVoters : entry.getValue();
    }

    /** The latest kraft.version: 0 for static voters, 1 for dynamic ones. */
    public int lastVersion() {
        return last(versions, 0);
    }

    /** Removes records at and after {@code endOffset}, because the log was truncated. */
    public void truncateTo(long endOffset) {
        voters.tailMap(endOffset, true).clear();
        versions.tailMap(endOffset, true).clear();
    }

    /** Removes all records, because a snapshot replaces the log. The snapshot's control records follow. */
    public void clear() {
        voters.clear();
        versions.clear();
    }

    /**
     * Removes the records before {@code startOffset}, except the latest record of each type, which takes effect again
     * if the log is truncated to that offset.
     */
    public void forgetBefore(long startOffset) {
        forgetBefore(voters, startOffset);
        forgetBefore(versions, startOffset);
    }

    private static <V> void forgetBefore(TreeMap<Long, V> history, long startOffset) {
        Long inForce = history.lowerKey(startOffset);
        if (inForce != null) {
            history.headMap(inForce, false).clear();
        }
    }

    private static <V> V last(TreeMap<Long, V> history, V otherwise) {
        Map.Entry<Long, V> entry = history.lastEntry();
        return entry == null ? otherwise : entry.getValue();
    }
}
