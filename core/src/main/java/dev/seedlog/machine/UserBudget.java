package dev.seedlog.machine;

import dev.seedlog.metric.MetricReport;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * Limits the memory used by one type of coordinator on a shard, and keeps any single user from exhausting it. Each
 * internal topic partition that the shard leads contributes an equal allowance to the shard's limit.
 *
 * <p>A user's usage is capped at a multiple of the remaining free space (Choudhury and Hahne, "Dynamic Queue Length
 * Thresholds for Shared-Memory Packet Switches", 1998). For example, a single user can fill at most 80% of the budget
 * with new entries (groups or transactional ids). The cap shrinks as other users add state, so the largest user is
 * rejected first and the remaining space stays available to everyone else.
 *
 * <p>Kafka's record formats do not identify the user, so an entry loaded from the log has no owner until a user
 * modifies it. The more memory these unowned entries take up, the lower the per-user cap. Otherwise, the same user
 * could claim most of the remaining space again after every failover. Only share state records store their user.
 *
 * <p>A failover can leave a shard above its memory limit. To let users with little state keep working, each partition
 * has a margin, a small amount of extra memory that other partitions cannot consume. A newly loaded partition gets a
 * full margin. From then on, the partition is guaranteed the capacity that was left after it last grew, up to one full
 * margin.
 *
 * <p>{@link ReclaimableState} counts toward none of these limits. It may fill the memory that an admitted request
 * leaves free, except for a headroom. So it is gone before a growing user is rejected.
 */
public final class UserBudget {
    /** New entries of one user stop at four fifths of the limit. */
    private static final int MULTIPLE_FOR_NEW_ENTRIES = 4;
    /** The existing entries of that user can still grow, to eight ninths. */
    private static final int MULTIPLE_FOR_GROWTH = 8;
    /** A failover can leave more state than the limit. A partition can use this part of its share all the same. */
    private static final int GUARANTEED_PART = 4;
    /** A larger partition can grow by this part of its share, so that its users who hold little can continue. */
    private static final int MARGIN_PART = 16;
    /**
     * The margin if the per-partition allowance is small or the shard is far above its limit. It is enough for a few
     * transactions.
     */
    private static final long MIN_MARGIN_BYTES = 8_192;
    /** Failovers renew the margins. They shrink at this multiple of the limit, and end at that of the setting. */
    private static final int MAX_LIMITS_WITH_MARGINS = 2;
    /** Reclaimable state leaves this part of the limit free, because requests continue while it is being deleted. */
    private static final int HEADROOM_PART = 16;

    private final StateBudget budget;
    private final LongSupplier totalBytes;
    private final IntSupplier topicPartitions;
    private final Map<String, Long> bytesByUser = new LinkedHashMap<>();
    private final ReclaimableState reclaimable = new ReclaimableState();
    /** The size of all entries, without their reclaimable parts. */
    private long usedBytes;
    private long ownedBytes;
    private int partitions;

    /**
     * @param totalBytes returns the setting, which is divided equally among the partitions of the internal topic
     * @param topicPartitions returns the number of those partitions; 0 while the topic does not exist
     */
    public UserBudget(StateBudget budget, LongSupplier totalBytes, IntSupplier topicPartitions) {
        this.budget = budget;
        this.totalBytes = totalBytes;
        this.topicPartitions = topicPartitions;
    }

    /** Sets the number of partitions that this shard leads. */
    public void leads(int count) {
        partitions = count;
    }

    /** The size of all entries on this shard, including their reclaimable parts. */
    public long usedBytes() {
        return usedBytes + reclaimable.totalBytes();
    }

    ReclaimableState reclaimable() {
        return reclaimable;
    }

    /** The limit that each partition adds. */
    private long allowanceBytes() {
        return totalBytes.getAsLong() / Math.max(1, topicPartitions.getAsInt());
    }

    private long limitBytes() {
        return allowanceBytes() * Math.max(1, partitions);
    }

    /** Counts bytes of any entry; they are negative if it shrinks. */
    void add(long bytes) {
        usedBytes += bytes;
    }

    /** Assigns counted bytes to a user; they are negative if the user no longer holds them. */
    void charge(String user, long bytes) {
        ownedBytes += bytes;
        if (bytesByUser.merge(user, bytes, Long::sum) == 0) {
            bytesByUser.remove(user);
        }
    }

    /**
     * Admits the growth of an entry.
     *
     * @param adoptedBytes the size of the entry if the user does not hold it yet, otherwise 0
     * @param isUnowned whether the entry has no user so far
     * @param partitionBytes the size of all entries in its partition
     * @param promisedBytes the last result for that partition; {@link Long#MAX_VALUE} after its load
     * @return the size to which the partition could grow now
     * @throws RejectedException with POLICY_VIOLATION if the user would hold too much
     */
    long admit(String user, Growth growth, long adoptedBytes, boolean isUnowned, long partitionBytes,
            long promisedBytes) {
        long limitBytes = limitBytes();
        long unownedBytes = usedBytes - ownedBytes - (isUnowned ? adoptedBytes : 0);
        double ownedPart = Math.max(0, 1 - (double) unownedBytes / limitBytes);
        long guaranteedBytes =
                Math.max(allowanceBytes() / GUARANTEED_PART, Math.min(promisedBytes, partitionBytes + marginBytes()));
        double freeBytes = Math.max(ownedPart * (limitBytes - usedBytes - growth.bytes()),
                guaranteedBytes - partitionBytes - growth.bytes());
        long heldBytes = bytesByUser.getOrDefault(user, 0L) + adoptedBytes;
        int multiple = growth.isNewEntry() ? MULTIPLE_FOR_NEW_ENTRIES : MULTIPLE_FOR_GROWTH;
        if (heldBytes + growth.bytes() > multiple * freeBytes) {
            throw budget.rejection(usedBytes, limitBytes, growth.bytes(),
                    " " + user + " uses " + heldBytes + ", and the rest is reserved for users with lower usage.");
        }
        double neededFreeBytes = (heldBytes + growth.bytes()) / (multiple * ownedPart);
        double spareBytes = limitBytes - limitBytes / HEADROOM_PART - usedBytes - growth.bytes() - neededFreeBytes;
        reclaimable.shrinkTo((long) Math.max(0, spareBytes));
        return partitionBytes + growth.bytes() + (long) freeBytes;
    }

    private long marginBytes() {
        long settingBytes = totalBytes.getAsLong();
        long scaledBytes = usedBytes / MAX_LIMITS_WITH_MARGINS;
        return Math.max(scaledBytes < limitBytes() ? allowanceBytes() / MARGIN_PART : 0,
                scaledBytes < settingBytes ? Math.min(MIN_MARGIN_BYTES, settingBytes / MARGIN_PART) : 0);
    }

    /** A warning if this shard's budget is nearly full. */
    public Optional<String> warning() {
        return budget.warning(usedBytes, limitBytes());
    }

    /** Reports the budget. */
    public void report(MetricReport report) {
        budget.report(report, usedBytes, limitBytes());
    }
}
