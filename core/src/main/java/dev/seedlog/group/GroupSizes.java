package dev.seedlog.group;

import java.util.LinkedHashMap;
import java.util.Map;

/** The estimated heap of a coordinator's groups, each with its members and its committed and pending offsets. */
public final class GroupSizes {

    /** The size of about five members and fifty offsets. A group above it is large. */
    public static final int MAX_SMALL_BYTES = 16 * 1024;

    private final Map<String, Long> byGroup = new LinkedHashMap<>();
    private long totalBytes;
    private long largeBytes;

    /** Changes the size of a group; {@code changeBytes} is negative if it shrinks. */
    public void add(String groupId, long changeBytes) {
        if (changeBytes == 0) {
            return;
        }
        totalBytes += changeBytes;
        largeBytes += changeOfLargeBytes(groupId, changeBytes);
        if (byGroup.merge(groupId, changeBytes, Long::sum) == 0) {
            byGroup.remove(groupId);
        }
    }

    /** The size of all groups. */
    public long totalBytes() {
        return totalBytes;
    }

    /** The size of all large groups. */
    public long largeBytes() {
        return largeBytes;
    }

    /** The change of {@link #largeBytes()} if a group changes its size. A group that becomes large adds all of it. */
    public long changeOfLargeBytes(String groupId, long changeBytes) {
        long sizeBytes = byGroup.getOrDefault(groupId, 0L);
        return ifLarge(sizeBytes + changeBytes) - ifLarge(sizeBytes);
    }

    private static long ifLarge(long sizeBytes) {
        return sizeBytes > MAX_SMALL_BYTES ? sizeBytes : 0;
    }

    /** Removes all groups. */
    public void clear() {
        byGroup.clear();
        totalBytes = 0;
        largeBytes = 0;
    }
}
